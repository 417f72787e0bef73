-- A batch's id is a hash, so its first twelve digits find its rows.
-- The organisation's requests wait while the index is built, so a large table keeps its full index, which finds the same rows.
SET @step = IF((SELECT COUNT(*) FROM (SELECT 1 FROM outbox LIMIT 200000) counted) = 200000, 'DO 0',
  'ALTER TABLE outbox DROP KEY outbox_of_batch, ADD KEY outbox_of_batch (batch_id(12))');
PREPARE step FROM @step;
EXECUTE step;

-- The key of a block's event begins with a hash, and would take a random place in the unique index. So it is stored in this column,
-- and event_key has the block's height and the event's position, which ascend. NULL for all other events.
SET @step = IF(EXISTS (SELECT 1 FROM information_schema.columns
    WHERE table_schema = DATABASE() AND table_name = 'domain_event' AND column_name = 'key_in_block'),
  'DO 0', 'ALTER TABLE domain_event ADD COLUMN key_in_block VARCHAR(120) CHARACTER SET ascii COLLATE ascii_bin NULL');
PREPARE step FROM @step;
EXECUTE step;
DEALLOCATE PREPARE step;
