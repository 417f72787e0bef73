-- Wrong tries are counted by the typed name and the part of the net, whether the name has an account or not.
CREATE TABLE wrong_try (
  name_hash CHAR(64) CHARACTER SET ascii NOT NULL,
  net VARCHAR(45) CHARACTER SET ascii NOT NULL,
  tries INT NOT NULL,
  last_at BIGINT NOT NULL,
  PRIMARY KEY (name_hash, net),
  KEY wrong_try_age (last_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The sponsor made the link with which the account's password was chosen.
ALTER TABLE account
  DROP COLUMN failed_attempts,
  DROP COLUMN last_failed_at,
  ADD COLUMN sponsor_id CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN sponsored_at BIGINT NOT NULL DEFAULT 0;

ALTER TABLE api_key
  ADD COLUMN used_at BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN replaced_at BIGINT NOT NULL DEFAULT 0;

-- Links end with the right of the person who made them.
UPDATE invitation l JOIN account a ON a.id = l.created_by SET l.used_at = l.created_at
  WHERE l.used_at = 0 AND (a.disabled_at > 0 OR a.administrator = 0 AND a.roles NOT REGEXP 'BRAND_ADMIN|OPERATOR');
UPDATE password_link l JOIN account a ON a.id = l.created_by SET l.used_at = l.created_at
  WHERE l.used_at = 0 AND (a.disabled_at > 0 OR a.administrator = 0 AND a.roles NOT REGEXP 'BRAND_ADMIN|OPERATOR');
