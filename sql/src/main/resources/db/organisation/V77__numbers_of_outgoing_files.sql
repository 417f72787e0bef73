-- A restore raises it, so that no name of an outgoing file is used twice.
ALTER TABLE route ADD COLUMN file_number_min BIGINT NOT NULL DEFAULT 0;
