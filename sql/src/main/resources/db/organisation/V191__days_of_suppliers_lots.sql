-- The days of a supplier's lot. They are not in the signed records of its parts, so that a typing error can be corrected.
CREATE TABLE supplier_lot (
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  maker_party CHAR(32) CHARACTER SET ascii NOT NULL,
  lot VARCHAR(80) NOT NULL,
  made_on VARCHAR(10) CHARACTER SET ascii NOT NULL,
  expires_on VARCHAR(10) CHARACTER SET ascii NOT NULL,
  best_before VARCHAR(10) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (product_id, maker_party, lot)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO table_version (name) VALUES ('supplier_lot');
