-- serial: the value of an item's public field "serial". written_by: the partner that wrote the version; '' for the brand.
ALTER TABLE passport_version
  ADD COLUMN serial VARCHAR(100) COLLATE utf8mb4_bin NOT NULL DEFAULT '',
  ADD COLUMN written_by VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD KEY passport_version_serial (serial);

UPDATE passport_version SET serial = JSON_UNQUOTE(JSON_EXTRACT(openings, '$.PUBLIC.values.serial'))
WHERE granularity = 'ITEM' AND CHAR_LENGTH(JSON_UNQUOTE(JSON_EXTRACT(openings, '$.PUBLIC.values.serial'))) <= 100;

-- Changes that are not published. changes: by field, as they were typed.
CREATE TABLE passport_draft (
  subject VARCHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  product VARCHAR(200) NOT NULL,
  gtin CHAR(14) CHARACTER SET ascii NOT NULL,
  granularity VARCHAR(5) CHARACTER SET ascii NOT NULL,
  qualifier VARCHAR(80) NOT NULL,
  pack VARCHAR(31) CHARACTER SET ascii NOT NULL,
  changes MEDIUMTEXT NOT NULL,
  saved_at BIGINT NOT NULL,
  KEY passport_draft_time (saved_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The fields that a partner may write, separated by blanks.
CREATE TABLE passport_permit (
  party CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  pack VARCHAR(31) CHARACTER SET ascii NOT NULL,
  field_ids TEXT CHARACTER SET ascii NOT NULL,
  models_and_lots BOOLEAN NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
