-- One row: the secret from which the keys of a brand's adopted serials come.
CREATE TABLE serial_key (
  id INT NOT NULL PRIMARY KEY,
  wrapped_key BLOB NOT NULL
);

-- ref: the batch whose items get the serials. anchor: the id of the entry with their commitment.
-- party: the partner that adopted them, or ''. indexed_parts: how far the job of a long list has come.
CREATE TABLE serial_adoption (
  ref CHAR(5) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  anchor CHAR(32) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  gtin CHAR(14) CHARACTER SET ascii NOT NULL,
  with_gtin BOOLEAN NOT NULL,
  guessable BOOLEAN NOT NULL,
  party VARCHAR(32) CHARACTER SET ascii NOT NULL,
  count INT NOT NULL,
  state VARCHAR(10) CHARACTER SET ascii NOT NULL,
  created_at BIGINT NOT NULL,
  indexed_parts INT NOT NULL DEFAULT 0,
  outbox_id BIGINT NOT NULL DEFAULT 0,
  KEY serial_adoption_product (gtin, state),
  KEY serial_adoption_state (state, created_at)
);

-- The encrypted texts of 64 items each.
CREATE TABLE serial_block (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  number INT NOT NULL,
  sealed BLOB NOT NULL,
  PRIMARY KEY (ref, number)
);

-- hash: keyed, of the text. gtin: 0 for a serial that is printed without one.
CREATE TABLE serial_index (
  hash BINARY(12) NOT NULL,
  gtin BIGINT NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  PRIMARY KEY (hash, gtin)
);

CREATE TABLE serial_tree (
  ref CHAR(5) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  upper_nodes MEDIUMBLOB NOT NULL
);

-- The products whose serials EPCIS events and partners may bring.
CREATE TABLE serial_permit (
  gtin CHAR(14) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  guessable BOOLEAN NOT NULL,
  partner_serials_max BIGINT NOT NULL,
  granted_by CHAR(32) CHARACTER SET ascii NOT NULL
);

-- A case can also have a GTIN and a serial, written (01)…(21)….
ALTER TABLE unit_label MODIFY sscc VARCHAR(42) CHARACTER SET ascii COLLATE ascii_bin NOT NULL;
