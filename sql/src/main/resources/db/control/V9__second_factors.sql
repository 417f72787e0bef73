-- Passkeys (public key), authenticator apps (encrypted secret) and recovery codes (the id is their hash).
CREATE TABLE factor (
  id CHAR(64) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  account_id CHAR(32) CHARACTER SET ascii NOT NULL,
  kind VARCHAR(10) CHARACTER SET ascii NOT NULL,
  label VARCHAR(60) NOT NULL,
  material TEXT CHARACTER SET ascii NOT NULL,
  last_step BIGINT NOT NULL,
  signatures BIGINT NOT NULL,
  used_at BIGINT NOT NULL,
  CONSTRAINT factor_account FOREIGN KEY (account_id) REFERENCES account (id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

ALTER TABLE organisation ADD COLUMN requires_factor INT NOT NULL DEFAULT 0;

-- When a second factor was last shown in this session.
ALTER TABLE kept_session ADD COLUMN confirmed_at BIGINT NOT NULL DEFAULT 0;
