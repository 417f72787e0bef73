-- The document with all data of a version. It is NULL if the public sheet has them all.
ALTER TABLE product_version ADD COLUMN data_hash CHAR(64) CHARACTER SET ascii NULL;
