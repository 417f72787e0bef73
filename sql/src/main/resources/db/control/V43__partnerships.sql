-- OFFERED, ACTIVE or ENDED, for each party as which an organisation works for another brand.
CREATE TABLE partnership (
  party_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  state VARCHAR(8) CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO partnership (party_id, state) SELECT id, 'ACTIVE' FROM party WHERE organisation_id <> tenant_id;

-- The partner that applies to become a brand; '' for a new organisation.
ALTER TABLE application ADD COLUMN partner_id VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';
