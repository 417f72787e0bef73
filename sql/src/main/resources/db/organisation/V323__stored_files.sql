-- One store for the bytes of all files. This migration and the next one can run again after an interruption at any statement.

-- stored_file_part (hash, part, content): a file in parts of 1 MiB, the first being 0. hash: the SHA-256 of the whole file.
-- Documents and videos have this form already, so they are not copied.
SET @step = IF(EXISTS (SELECT 1 FROM information_schema.columns
    WHERE table_schema = DATABASE() AND table_name = 'media_part' AND column_name = 'content'),
  'ALTER TABLE media_part DROP FOREIGN KEY media_part_of, RENAME TO stored_file_part', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;

-- A file is deleted with its last owner. owner_id: the id of a report, case or route, or the hash of a picture, document or video.
CREATE TABLE IF NOT EXISTS stored_file_owner (
  kind VARCHAR(20) CHARACTER SET ascii NOT NULL,
  owner_id VARCHAR(64) CHARACTER SET ascii NOT NULL,
  hash CHAR(64) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (kind, owner_id, hash),
  KEY stored_file_owner_hash (hash)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- A MEDIUMBLOB has at most 16 parts. The next migration drops this table.
CREATE TABLE IF NOT EXISTS stored_file_offset (part INT NOT NULL PRIMARY KEY, skipped INT NOT NULL);
REPLACE INTO stored_file_offset (part, skipped) VALUES
  (0, 0), (1, 1048576), (2, 2097152), (3, 3145728), (4, 4194304), (5, 5242880), (6, 6291456), (7, 7340032),
  (8, 8388608), (9, 9437184), (10, 10485760), (11, 11534336), (12, 12582912), (13, 13631488), (14, 14680064), (15, 15728640);

REPLACE INTO stored_file_owner (kind, owner_id, hash) SELECT 'MEDIA_FILE', hash, hash FROM media_file;

REPLACE INTO stored_file_owner (kind, owner_id, hash) SELECT 'PICTURE', hash, hash FROM picture;
REPLACE INTO stored_file_part (hash, part, content) SELECT hash, part, SUBSTRING(content, skipped + 1, 1048576)
  FROM picture STRAIGHT_JOIN stored_file_offset WHERE skipped < LENGTH(content);

REPLACE INTO stored_file_owner (kind, owner_id, hash) SELECT 'THUMBNAIL', hash, SHA2(content, 256) FROM picture_small;
REPLACE INTO stored_file_part (hash, part, content) SELECT SHA2(content, 256), part, SUBSTRING(content, skipped + 1, 1048576)
  FROM picture_small STRAIGHT_JOIN stored_file_offset WHERE skipped < LENGTH(content);

REPLACE INTO stored_file_owner (kind, owner_id, hash) SELECT 'CASE_PHOTO', alert_id, hash FROM case_photo;
REPLACE INTO stored_file_part (hash, part, content) SELECT hash, part, SUBSTRING(content, skipped + 1, 1048576)
  FROM case_photo STRAIGHT_JOIN stored_file_offset WHERE skipped < LENGTH(content);

REPLACE INTO stored_file_owner (kind, owner_id, hash) SELECT 'REPORT_PHOTO', report_id, hash FROM report_photo;
REPLACE INTO stored_file_part (hash, part, content) SELECT hash, part, SUBSTRING(content, skipped + 1, 1048576)
  FROM report_photo STRAIGHT_JOIN stored_file_offset WHERE skipped < LENGTH(content);

-- A verdict that was too large has an empty bundle, and gets no file.
REPLACE INTO stored_file_owner (kind, owner_id, hash) SELECT 'REPORT_VERDICT', report_id, SHA2(bundle, 256) FROM report_answer
  WHERE LENGTH(bundle) > 0;
REPLACE INTO stored_file_part (hash, part, content) SELECT SHA2(bundle, 256), part, SUBSTRING(bundle, skipped + 1, 1048576)
  FROM report_answer STRAIGHT_JOIN stored_file_offset WHERE skipped < LENGTH(bundle);

REPLACE INTO stored_file_owner (kind, owner_id, hash) SELECT 'ROUTE_FILE', route_id, SHA2(content, 256) FROM route_file;
REPLACE INTO stored_file_part (hash, part, content) SELECT SHA2(content, 256), part, SUBSTRING(content, skipped + 1, 1048576)
  FROM route_file STRAIGHT_JOIN stored_file_offset WHERE skipped < LENGTH(content);
