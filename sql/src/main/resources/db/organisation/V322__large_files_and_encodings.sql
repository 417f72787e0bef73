-- A job reads and checks a large file, and stores its preview. The uploaded bytes also serve to read a file in another encoding.
ALTER TABLE file_import ADD COLUMN sealed_upload MEDIUMBLOB NULL, ADD COLUMN sealed_preview MEDIUMBLOB NULL,
  ADD COLUMN check_job_id VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';

-- The encoding that a person chose. In such a row, layout is the SHA-256 of the file's kind and the bytes of its first line.
ALTER TABLE file_layout ADD COLUMN charset_name VARCHAR(40) CHARACTER SET ascii NOT NULL DEFAULT '';
