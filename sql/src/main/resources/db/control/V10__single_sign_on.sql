CREATE TABLE identity_provider (
  organisation_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  issuer VARCHAR(300) NOT NULL,
  client_id VARCHAR(300) NOT NULL,
  sealed_secret TEXT CHARACTER SET ascii NOT NULL,
  scopes VARCHAR(300) NOT NULL,
  group_roles TEXT NOT NULL,
  set_by CHAR(32) CHARACTER SET ascii NOT NULL,
  set_at BIGINT NOT NULL,
  CONSTRAINT identity_provider_of FOREIGN KEY (organisation_id) REFERENCES organisation (id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Of organisation, issuer and subject; NULL for an account with a password.
ALTER TABLE account
  ADD COLUMN subject_hash CHAR(64) CHARACTER SET ascii NULL,
  ADD UNIQUE KEY account_subject (subject_hash);

-- The refresh token with which the provider is asked whether the person still belongs.
CREATE TABLE provider_grant (
  account_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  sealed_token MEDIUMTEXT CHARACTER SET ascii NOT NULL,
  vouched_at BIGINT NOT NULL,
  asked_at BIGINT NOT NULL,
  CONSTRAINT provider_grant_of FOREIGN KEY (account_id) REFERENCES account (id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
