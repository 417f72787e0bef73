-- Owners' lists of items, encrypted by their phones. name_hash is the SHA-256 of a name that only the owner's secret gives.
CREATE TABLE owner_shelf (
  name_hash CHAR(64) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  content MEDIUMTEXT CHARACTER SET ascii COLLATE ascii_bin NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The files that were given out as certificates, by their SHA-256.
CREATE TABLE owner_certificate (
  sha256 CHAR(64) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  item VARCHAR(14) CHARACTER SET ascii NOT NULL,
  since_entry VARCHAR(68) CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
