-- The row of the outbox that records the replacement of a part; 0 for other entries.
ALTER TABLE service_entry ADD COLUMN submission BIGINT NOT NULL DEFAULT 0, ADD KEY service_entry_submission (submission);
