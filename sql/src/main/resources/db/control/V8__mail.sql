-- The content may hold a link that opens an account: it is encrypted, and erased when the mail has left.
CREATE TABLE queued_mail (
  id CHAR(64) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  organisation_id CHAR(32) CHARACTER SET ascii NOT NULL,
  address VARCHAR(254) CHARACTER SET ascii NOT NULL,
  language VARCHAR(20) CHARACTER SET ascii NOT NULL,
  kind VARCHAR(40) CHARACTER SET ascii NOT NULL,
  content MEDIUMTEXT CHARACTER SET ascii NOT NULL,
  state VARCHAR(10) CHARACTER SET ascii NOT NULL,
  attempts INT NOT NULL,
  fault VARCHAR(200) NOT NULL,
  created_at BIGINT NOT NULL,
  due_at BIGINT NOT NULL,
  KEY queued_mail_due (state, due_at),
  KEY queued_mail_to (address, created_at),
  KEY queued_mail_of (organisation_id, created_at),
  KEY queued_mail_age (created_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

CREATE TABLE mailbox (
  account_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  address VARCHAR(254) CHARACTER SET ascii NOT NULL,
  language VARCHAR(20) CHARACTER SET ascii NOT NULL,
  choices VARCHAR(200) CHARACTER SET ascii NOT NULL,
  wanted VARCHAR(254) CHARACTER SET ascii NOT NULL,
  token_hash CHAR(64) CHARACTER SET ascii NOT NULL,
  token_until BIGINT NOT NULL,
  CONSTRAINT mailbox_account FOREIGN KEY (account_id) REFERENCES account (id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

ALTER TABLE invitation
  ADD COLUMN address VARCHAR(254) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN language VARCHAR(20) CHARACTER SET ascii NOT NULL DEFAULT 'ENGLISH';

-- Kept until the application is decided.
CREATE TABLE applicant_mailbox (
  application_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  address VARCHAR(254) CHARACTER SET ascii NOT NULL,
  language VARCHAR(20) CHARACTER SET ascii NOT NULL,
  sealed_key VARCHAR(200) CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
