-- The last block that changed a licence or an authorisation.
ALTER TABLE rm_cursor ADD COLUMN rights_height BIGINT NOT NULL DEFAULT 0;

-- span_level: the number of hex digits of last_index - first_index, 0 for one item. It bounds how far before an item the steps of its journey begin.
ALTER TABLE rm_event ADD COLUMN span_level TINYINT NOT NULL DEFAULT 7;
UPDATE rm_event SET span_level = IF(last_index = first_index, 0, LENGTH(HEX(last_index - first_index)));
ALTER TABLE rm_event ADD KEY rm_event_span (ref, span_level, first_index);
