ALTER TABLE security_event
  ADD COLUMN address VARCHAR(45) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN hash CHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD KEY security_event_of (account_id, kind, at);

-- The hash of the newest entry; writers take turns at this row.
CREATE TABLE security_head (
  id INT NOT NULL PRIMARY KEY,
  hash CHAR(64) CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
INSERT INTO security_head (id, hash) VALUES (1, '');

ALTER TABLE notice
  ADD COLUMN to_mail INT NOT NULL DEFAULT 0,
  ADD COLUMN for_roles VARCHAR(200) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD KEY notice_to_mail (to_mail, id);

-- Answers with links or lists of codes are not kept.
UPDATE idempotency SET body = '', location = NULL, content_type = NULL
  WHERE location LIKE '%/exports/links/%' OR content_type LIKE 'text/csv%'
    OR body LIKE '%"token":%' OR body LIKE '%?token=%' OR body LIKE '%"invitation":%';
