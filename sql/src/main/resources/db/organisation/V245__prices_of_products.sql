-- What an item is worth in reports, in hundredths of the currency (ISO 4217), or NULL. It is no part of the product's public data.
ALTER TABLE product
  ADD COLUMN price_hundredths BIGINT NULL,
  ADD COLUMN currency VARCHAR(3) CHARACTER SET ascii NOT NULL DEFAULT '';

UPDATE table_version SET name = 'rm_flow' WHERE name = 'rm_sale';
