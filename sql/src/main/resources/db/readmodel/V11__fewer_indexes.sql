-- Each index costs a scattered sale up to two entries for its seller, and two for its brand.
-- unused since 64
ALTER TABLE rm_run
  DROP KEY rm_run_custodian,
  DROP KEY rm_run_addressee,
  ADD KEY rm_run_holder (addressee, custodian);

ALTER TABLE rm_event
  DROP KEY rm_event_item,
  DROP KEY rm_event_span,
  ADD KEY rm_event_span (ref, span_level, first_index, last_index);
