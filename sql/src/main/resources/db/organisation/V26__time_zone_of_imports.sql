-- The zone of the times in a file that name none.
ALTER TABLE movement_import ADD COLUMN time_zone VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT 'UTC';
