-- The files on a brand's items, lots and suppliers' heats. Each row names one of the three.
CREATE TABLE attachment (
  -- SHA-256 of the document that its note commits to
  id CHAR(64) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  kind VARCHAR(64) CHARACTER SET ascii NOT NULL,
  file_hash CHAR(64) CHARACTER SET ascii NOT NULL,
  file_name VARCHAR(200) NOT NULL,
  ref VARCHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  lot_id VARCHAR(32) CHARACTER SET ascii NOT NULL,
  maker_party VARCHAR(32) CHARACTER SET ascii NOT NULL,
  -- in capitals
  heat VARCHAR(80) COLLATE utf8mb4_bin NOT NULL,
  author_party CHAR(32) CHARACTER SET ascii NOT NULL,
  added_at BIGINT NOT NULL,
  salt CHAR(32) CHARACTER SET ascii NOT NULL,
  details_salt CHAR(32) CHARACTER SET ascii NOT NULL,
  -- the row of the outbox that has its note, and the note's place in that row
  outbox_id BIGINT NOT NULL,
  outbox_entry INT NOT NULL,
  -- the note's index in the log; 0 while it is pending
  leaf_index BIGINT NOT NULL DEFAULT 0,
  -- when a pending note is next looked at
  due_at BIGINT NOT NULL DEFAULT 0,
  withdrawn_at BIGINT NOT NULL DEFAULT 0,
  KEY attachment_items (ref, first_index),
  KEY attachment_lot (lot_id),
  KEY attachment_heat (heat),
  KEY attachment_file (file_hash),
  KEY attachment_added (added_at),
  KEY attachment_pending (leaf_index, outbox_id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The names in an uploaded ZIP file, by which a sheet refers to its files.
CREATE TABLE archive_entry (
  archive_id CHAR(32) CHARACTER SET ascii NOT NULL,
  number INT NOT NULL,
  -- as the ZIP file has it, which may be in any code page
  path VARCHAR(400) NOT NULL,
  -- empty for a file that was refused; reason is then the key of a text
  hash VARCHAR(64) CHARACTER SET ascii NOT NULL,
  reason VARCHAR(40) CHARACTER SET ascii NOT NULL,
  megabytes_max BIGINT NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (archive_id, number),
  KEY archive_entry_created (created_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
