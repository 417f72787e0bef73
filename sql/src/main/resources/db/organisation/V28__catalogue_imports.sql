-- The catalogue that a person is correcting; the next one replaces it.
CREATE TABLE catalogue_import (
  account_id CHAR(32) NOT NULL PRIMARY KEY,
  id CHAR(32) NOT NULL,
  content MEDIUMTEXT NOT NULL
) CHARACTER SET utf8mb4;
