-- The links that open accounts and applications. organisation_id: the organisation into which one leads, or ''.
-- hash: the SHA-256 of the secret. account_id, generation and key_line name the grantor, or are empty.
CREATE TABLE secret_link (
  hash CHAR(64) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  purpose VARCHAR(20) CHARACTER SET ascii NOT NULL,
  subject VARCHAR(120) NOT NULL,
  detail VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  organisation_id VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  account_id VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  generation INT NOT NULL DEFAULT 0,
  key_line VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  pending BOOLEAN NOT NULL DEFAULT FALSE,
  uses INT NOT NULL DEFAULT 0,
  created_at BIGINT NOT NULL,
  expires_at BIGINT NOT NULL,
  ended_at BIGINT NOT NULL DEFAULT 0,
  KEY secret_link_subject (purpose, subject),
  KEY secret_link_grantor (account_id),
  KEY secret_link_expiry (expires_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO secret_link (hash, purpose, subject, organisation_id, account_id, key_line, created_at, expires_at, ended_at)
  SELECT token_hash, 'INVITATION', id, organisation_id, created_by, key_line, created_at, expires_at, used_at FROM invitation;

INSERT INTO secret_link (hash, purpose, subject, detail, organisation_id, account_id, key_line, pending, created_at, expires_at, ended_at)
  SELECT l.token_hash, 'PASSWORD', l.account_id, l.account_version, a.organisation_id, l.created_by, l.key_line, l.unconfirmed,
    l.created_at, l.expires_at, l.used_at
  FROM password_link l JOIN account a ON a.id = l.account_id;

-- Such a link works for three days.
INSERT INTO secret_link (hash, purpose, subject, organisation_id, account_id, created_at, expires_at)
  SELECT m.token_hash, 'MAIL_ADDRESS', a.id, a.organisation_id, a.id, m.token_until - 3 * 86400000, m.token_until
  FROM mailbox m JOIN account a ON a.id = m.account_id WHERE m.token_hash <> '';

INSERT INTO secret_link (hash, purpose, subject, created_at, expires_at)
  SELECT key_hash, 'APPLICATION', id, created_at, created_at + 3650 * 86400000 FROM application WHERE key_hash IS NOT NULL;

ALTER TABLE invitation DROP KEY invitation_token, DROP COLUMN token_hash, DROP COLUMN key_line, DROP COLUMN used_at;
DROP TABLE password_link;
ALTER TABLE mailbox DROP COLUMN token_hash, RENAME COLUMN token_until TO wanted_until;
ALTER TABLE application DROP KEY application_key, DROP COLUMN key_hash;
