-- In whose database a transport is, and its forwarder's party or ''. The row is written first, and gives no access.
CREATE TABLE transport_brand (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  brand_id CHAR(32) CHARACTER SET ascii NOT NULL,
  forwarder VARCHAR(32) CHARACTER SET ascii NOT NULL,
  changed_at BIGINT NOT NULL,
  KEY transport_brand_forwarder (forwarder, brand_id),
  KEY transport_brand_age (changed_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
