-- Sales that were reported while their goods were stopped. Those of recalled goods are stored only here.
CREATE TABLE stopped_sale (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  seller CHAR(32) CHARACTER SET ascii NOT NULL,
  reason VARCHAR(24) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  sold_on CHAR(10) CHARACTER SET ascii NOT NULL,
  region VARCHAR(6) CHARACTER SET ascii NOT NULL,
  city VARCHAR(80) NOT NULL,
  reported_at BIGINT NOT NULL,
  PRIMARY KEY (ref, seller, reason, first_index, last_index, sold_on),
  KEY stopped_sale_reason (reason)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
