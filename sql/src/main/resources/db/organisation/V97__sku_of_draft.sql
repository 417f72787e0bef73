-- NULL: the draft leaves the product's SKU as it is.
ALTER TABLE product_draft ADD COLUMN sku VARCHAR(100) CHARACTER SET utf8mb4 NULL;
