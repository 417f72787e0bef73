ALTER TABLE product ADD COLUMN unit VARCHAR(4) CHARACTER SET utf8mb4 NOT NULL DEFAULT '';

-- NULL: the draft leaves the product's unit as it is.
ALTER TABLE product_draft ADD COLUMN unit VARCHAR(4) CHARACTER SET utf8mb4 NULL;
