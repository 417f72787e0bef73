-- Up to when the access file has brought back holds, marks and recalls; 0 if it has not.
ALTER TABLE restore_review ADD COLUMN stops_known_until BIGINT NOT NULL DEFAULT 0;
