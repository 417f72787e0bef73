-- The salesperson who recorded a shop visit or test purchase, and who may add photos to its case.
ALTER TABLE alert ADD COLUMN salesperson_id CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';
