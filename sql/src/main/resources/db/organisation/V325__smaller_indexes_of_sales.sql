-- A batch's id is a hash, so its first twelve digits find its rows. This comes first, because it takes time and can be repeated after a crash.
ALTER TABLE outbox
  DROP KEY outbox_of_batch,
  ADD KEY outbox_of_batch (batch_id(12));

-- The key of a block's event begins with a hash, and would take a random place in the unique index. So it is stored in this column,
-- and event_key has the block's height and the event's position, which ascend. NULL for all other events.
ALTER TABLE domain_event ADD COLUMN key_in_block VARCHAR(120) CHARACTER SET ascii COLLATE ascii_bin NULL;
