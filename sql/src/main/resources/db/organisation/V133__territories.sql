-- A partner's territory under one authorisation, from from_time on. Without a row, the authorisation's regions apply.
-- A row counts once its authorisation is on the chain. It ends with that authorisation, or when a later row replaces it.
CREATE TABLE territory (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  authorisation CHAR(32) CHARACTER SET ascii NOT NULL,
  -- countries, regions, cities and counties, with blanks between them
  areas TEXT CHARACTER SET ascii NOT NULL,
  from_time BIGINT NOT NULL,
  -- the other authorisations whose territories end at from_time, with blanks between them
  replaces TEXT CHARACTER SET ascii NOT NULL,
  -- when those are due to be revoked; 0 if nothing is left to do
  revoke_at BIGINT NOT NULL DEFAULT 0,
  -- the doc of its note on the chain, which the table opening opens; '' before rules 4
  commitment VARCHAR(64) CHARACTER SET ascii NOT NULL,
  created_by CHAR(32) CHARACTER SET ascii NOT NULL,
  created_at BIGINT NOT NULL,
  KEY territory_party (party),
  KEY territory_revoke (revoke_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO table_version (name) VALUES ('territory');

CREATE INDEX delivery_confirmation_ref ON delivery_confirmation (ref);

-- Whether consumers' pages leave out the names of partners' territories.
ALTER TABLE brand_colour ADD COLUMN territory_hidden BOOLEAN NOT NULL DEFAULT FALSE;
