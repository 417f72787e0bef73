-- Products that are measured instead of counted. The chain and the bills count them in thousandths of the unit.
CREATE TABLE material (
  product_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  unit VARCHAR(16) CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

ALTER TABLE bill_line
  ADD COLUMN tolerance BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN unit VARCHAR(16) CHARACTER SET ascii NOT NULL DEFAULT 'PIECE';
