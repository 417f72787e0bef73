-- The organisation's own sites have the party ''. A brand also has the shops of its partners: those that it listed, and copies of their own.
CREATE TABLE site (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  party VARCHAR(32) CHARACTER SET ascii NOT NULL,
  copied TINYINT(1) NOT NULL,
  kind VARCHAR(12) CHARACTER SET ascii NOT NULL,
  name VARCHAR(120) NOT NULL,
  region VARCHAR(6) CHARACTER SET ascii NOT NULL,
  city VARCHAR(80) NOT NULL,
  gln VARCHAR(13) CHARACTER SET ascii NOT NULL,
  link VARCHAR(300) NOT NULL,
  closed TINYINT(1) NOT NULL,
  KEY site_party (party),
  KEY site_place (kind, region)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The site may stand in the database of the brand that listed it.
CREATE TABLE site_staff (
  account_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  site_id CHAR(32) CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- One row: the time zone of the console, like Asia/Shanghai.
CREATE TABLE console_zone (
  id INT NOT NULL PRIMARY KEY,
  zone VARCHAR(64) CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The partner that admitted it; '' for the brand and the operators.
ALTER TABLE partner ADD COLUMN parent VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';

-- Days like 2027-03-31, or ''.
ALTER TABLE production_lot
  ADD COLUMN made_on VARCHAR(10) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN expires_on VARCHAR(10) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN best_before VARCHAR(10) CHARACTER SET ascii NOT NULL DEFAULT '';

-- With the time of its newest version a verdict knows without a query whether the product has changed since an item's release.
ALTER TABLE product ADD COLUMN withdrawn TINYINT(1) NOT NULL DEFAULT 0, ADD COLUMN described_at BIGINT NOT NULL DEFAULT 0;

UPDATE product SET described_at = COALESCE((SELECT MAX(v.written_at) FROM product_version v WHERE v.product_id = product.id), 0);
