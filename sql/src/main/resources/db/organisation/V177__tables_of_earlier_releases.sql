-- Imports of a packing line's files take turns by locking the only row. Their rows are staged in file_import.
CREATE TABLE packing_lock (
  id INT NOT NULL PRIMARY KEY
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

DROP TABLE packing_file;

-- A brand's own fields are part of its rule set.
DROP TABLE brand_field;

DELETE FROM table_version WHERE name = 'brand_field';
