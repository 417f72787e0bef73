-- Sales of many requests share a signed batch. first_entry: the place of the row's first statement in it; the row with 0 has its bytes.
-- sold_ref, sold_first, sold_last: set when the row only sells items of one batch of codes, to a range that covers them.
ALTER TABLE outbox
  DROP KEY outbox_batch,
  ADD COLUMN first_entry INT NOT NULL DEFAULT 0,
  ADD COLUMN sold_ref VARCHAR(5) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN sold_first INT NOT NULL DEFAULT 0,
  ADD COLUMN sold_last INT NOT NULL DEFAULT 0,
  ADD KEY outbox_of_batch (batch_id);
