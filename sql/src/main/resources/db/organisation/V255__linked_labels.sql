-- link: '' for an adopted serial; RANDOM or GUESSABLE for a further label of an item; HIDDEN for a cap maker's inner code.
ALTER TABLE serial_index ADD COLUMN link VARCHAR(9) CHARACTER SET ascii NOT NULL DEFAULT '';

-- Codes that were put on another item than their own, such as that of a bottle's box.
CREATE TABLE linked_code (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  to_ref CHAR(5) CHARACTER SET ascii NOT NULL,
  to_index INT NOT NULL,
  PRIMARY KEY (ref, item_index)
);

-- How many labels of each kind a batch has in serial_index, or as CODE in linked_code.
CREATE TABLE linked_batch (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  link VARCHAR(9) CHARACTER SET ascii NOT NULL,
  count INT NOT NULL,
  PRIMARY KEY (ref, link)
);

INSERT INTO table_version (name) VALUES ('linked_batch');
