-- Uploaded files of every kind. commit_key is set for a committed list of events, which is recorded only once.
CREATE TABLE file_import (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  kind VARCHAR(40) CHARACTER SET ascii NOT NULL,
  options MEDIUMTEXT NOT NULL,
  file_hash CHAR(64) CHARACTER SET ascii NOT NULL,
  content MEDIUMTEXT NOT NULL,
  columns_chosen MEDIUMTEXT CHARACTER SET ascii NOT NULL,
  stage VARCHAR(8) CHARACTER SET ascii NOT NULL DEFAULT 'OPEN',
  commit_key VARCHAR(120) CHARACTER SET ascii NULL,
  job_id CHAR(32) CHARACTER SET ascii NULL,
  items INT NOT NULL DEFAULT 0,
  submissions MEDIUMTEXT CHARACTER SET ascii NOT NULL,
  left_out MEDIUMTEXT CHARACTER SET ascii NULL,
  created_by CHAR(32) CHARACTER SET ascii NOT NULL,
  created_at BIGINT NOT NULL,
  committed_at BIGINT NOT NULL DEFAULT 0,
  UNIQUE KEY file_import_commit (commit_key),
  KEY file_import_job (job_id),
  KEY file_import_person (created_by, created_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- A field that these files did not name had no column.
INSERT INTO file_import (id, kind, options, file_hash, content, columns_chosen, stage, commit_key, items, submissions, left_out,
    created_by, created_at, committed_at)
  SELECT id, 'movements', CONCAT('{"act":"', act, '","zone":"', time_zone, '"}'), file_hash, content,
    CONCAT('code=-1;region=-1;city=-1;at=-1;to=-1;into=-1;lot=-1;order=-1;despatch=-1;', LOWER(columns_chosen)),
    IF(commit_key IS NULL, 'OPEN', 'RECORDED'), commit_key, items, submissions, left_out, created_by, created_at, committed_at
  FROM movement_import;

INSERT INTO file_import (id, kind, options, file_hash, content, columns_chosen, stage, commit_key, job_id, items, submissions,
    created_by, created_at, committed_at)
  SELECT p.id, 'part.records', '{}', p.file_hash, p.content, '',
    CASE WHEN p.commit_key IS NULL THEN 'OPEN' WHEN j.state IN ('WAITING', 'RUNNING') THEN 'RUNNING' ELSE 'RECORDED' END,
    p.commit_key, p.job_id, p.done_rows, p.submissions, p.created_by, p.created_at, COALESCE(j.ended_at, 0)
  FROM part_import p LEFT JOIN job j ON j.id = p.job_id;
UPDATE IGNORE file_import SET commit_key = CONCAT(kind, ':', file_hash) WHERE kind = 'part.records' AND commit_key IS NOT NULL;

-- Older than a day, so that nobody is reminded of a catalogue that may be imported already.
INSERT INTO file_import (id, kind, options, file_hash, content, columns_chosen, submissions, created_by, created_at)
  SELECT id, 'catalogue', '{}', '', content, '', '', account_id, (UNIX_TIMESTAMP() - 86400) * 1000 FROM catalogue_import;

DROP TABLE movement_import, part_import, catalogue_import;
