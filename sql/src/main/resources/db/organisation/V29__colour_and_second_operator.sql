-- The operator who said yes first, in a case of a brand that has left.
ALTER TABLE owner_recovery ADD COLUMN first_operator VARCHAR(32) NOT NULL DEFAULT '';

-- One row: the colour of the band on readers' pages, like #3a2a57.
CREATE TABLE brand_colour (
  id INT NOT NULL PRIMARY KEY,
  colour CHAR(7) NOT NULL
) CHARACTER SET utf8mb4;
