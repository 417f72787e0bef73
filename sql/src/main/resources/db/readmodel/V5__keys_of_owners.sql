-- The key that a claim, transfer, recovery or its announcement names. No earlier version could submit these entries, so no block is read again.
ALTER TABLE rm_event ADD COLUMN owner_key VARCHAR(44) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '';
