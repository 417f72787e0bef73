-- The links that open something of this organisation. The table is the same as in the control database; organisation_id stays ''.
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

INSERT INTO secret_link (hash, purpose, subject, account_id, generation, key_line, created_at, expires_at, ended_at)
  SELECT token_hash, 'CODE_DOWNLOAD', job_id, account_id, generation, key_line, created_at, expires_at, used_at FROM code_link;

-- A driver's link works for 30 days, and that of an order for 180.
INSERT INTO secret_link (hash, purpose, subject, detail, account_id, generation, key_line, created_at, expires_at)
  SELECT token_hash, 'DRIVER', id, link_party, account_id, generation, key_line, link_until - 30 * 86400000, link_until
  FROM transport WHERE token_hash <> '' AND link_until > 0;

INSERT INTO secret_link (hash, purpose, subject, account_id, generation, key_line, uses, created_at, expires_at)
  SELECT token_hash, 'SUPPLIER_UPLOAD', CONCAT(party_id, '-', product_id, '-', number), account_id, generation, key_line, uploads,
    valid_until - 180 * 86400000, valid_until
  FROM part_order_link;

INSERT INTO secret_link (hash, purpose, subject, account_id, generation, key_line, created_at, expires_at)
  SELECT token_hash, 'PASSPORT_KEY', id, account_id, generation, key_line, created_at, ends_at FROM passport_grant;

INSERT INTO secret_link (hash, purpose, subject, created_at, expires_at)
  SELECT token_hash, 'PROBLEM_REPORT', id, reported_at, reported_at + 3650 * 86400000 FROM problem_report;

DROP TABLE code_link;
DROP TABLE part_order_link;
ALTER TABLE transport
  DROP COLUMN token_hash, DROP COLUMN link_party, DROP COLUMN link_until, DROP COLUMN account_id, DROP COLUMN generation, DROP COLUMN key_line;
ALTER TABLE passport_grant
  DROP KEY passport_grant_token, DROP COLUMN token_hash, DROP COLUMN account_id, DROP COLUMN generation, DROP COLUMN key_line;
ALTER TABLE problem_report DROP KEY problem_report_token, DROP COLUMN token_hash;
