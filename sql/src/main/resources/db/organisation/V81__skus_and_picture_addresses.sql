-- Neither is part of the product's public data. picture_addresses: those that a job has yet to fetch, one on each line.
ALTER TABLE product ADD COLUMN sku VARCHAR(100) NOT NULL DEFAULT '', ADD COLUMN picture_addresses TEXT NULL, ADD KEY product_sku (sku);
