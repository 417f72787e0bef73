-- What a brand notes about its partners.
ALTER TABLE partner
  ADD COLUMN number VARCHAR(40) NOT NULL DEFAULT '',
  ADD COLUMN contact VARCHAR(60) NOT NULL DEFAULT '',
  ADD COLUMN phone VARCHAR(60) NOT NULL DEFAULT '',
  ADD COLUMN address VARCHAR(200) NOT NULL DEFAULT '',
  ADD COLUMN salesperson VARCHAR(60) NOT NULL DEFAULT '';

CREATE INDEX partner_parent ON partner (parent);
CREATE INDEX partner_created ON partner (created_at);

INSERT INTO table_version (name) VALUES ('partner');

-- Changes of the directory take turns at this row, so that no name or number is given twice.
CREATE TABLE partner_lock (
  id TINYINT NOT NULL PRIMARY KEY
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO partner_lock (id) VALUES (1);

-- The partners that have no organisation. Their keys are not in party_key, so that nothing signs with them.
CREATE TABLE listed_partner (
  party_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  -- the distributor's party that added it; '' for the brand
  parent VARCHAR(32) CHARACTER SET ascii NOT NULL,
  preset VARCHAR(30) CHARACTER SET ascii NOT NULL,
  key_id CHAR(32) CHARACTER SET ascii NOT NULL,
  wrapped_seed VARBINARY(100) NOT NULL,
  -- the organisation that is being made for it, or ''
  organisation_id VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  KEY listed_partner_parent (parent)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
