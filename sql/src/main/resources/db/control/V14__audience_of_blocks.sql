-- Whom each block concerns, and what is needed to find that out. These tables are projected from the chain, beginning with block 1.

ALTER TABLE projection_cursor ADD COLUMN routed_height BIGINT NOT NULL DEFAULT 0;

-- entries: one bit for each entry of the block, in their order. With for_partners, the row is for all who act for the party.
CREATE TABLE block_audience (
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  for_partners TINYINT NOT NULL,
  height BIGINT NOT NULL,
  entries VARBINARY(1250) NOT NULL,
  PRIMARY KEY (party, for_partners, height),
  KEY block_audience_height (height)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The parties that hear of every entry about a batch, lot, unit, licence or authorisation.
CREATE TABLE routed_subject (
  subject VARCHAR(32) CHARACTER SET ascii NOT NULL,
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (subject, party)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

CREATE TABLE routed_run (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  custodian CHAR(32) CHARACTER SET ascii NOT NULL,
  addressee CHAR(32) CHARACTER SET ascii NOT NULL,
  unit CHAR(32) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (ref, first_index),
  KEY routed_run_unit (unit)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Only units that are inside another one have a row.
CREATE TABLE routed_unit (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  inside CHAR(32) CHARACTER SET ascii NOT NULL,
  KEY routed_unit_inside (inside)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

CREATE TABLE routed_unit_step (
  unit CHAR(32) CHARACTER SET ascii NOT NULL,
  leaf_index BIGINT NOT NULL,
  act VARCHAR(16) CHARACTER SET ascii NOT NULL,
  author CHAR(32) CHARACTER SET ascii NOT NULL,
  to_party CHAR(32) CHARACTER SET ascii NOT NULL,
  entry VARCHAR(68) CHARACTER SET ascii NOT NULL,
  block_time BIGINT NOT NULL,
  PRIMARY KEY (unit, leaf_index)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The packing list of each shipped unit: what was in it when the entry leaf_index shipped it.
CREATE TABLE shipped_unit (
  leaf_index BIGINT NOT NULL,
  id CHAR(32) CHARACTER SET ascii NOT NULL,
  inside CHAR(32) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (leaf_index, id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

CREATE TABLE shipped_run (
  leaf_index BIGINT NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  unit CHAR(32) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (leaf_index, ref, first_index)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
