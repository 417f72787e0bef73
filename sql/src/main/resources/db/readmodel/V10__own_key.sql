-- At most one row: the brand's value of own-key.P, as JSON. No earlier block has such entries, so the model is not emptied.
CREATE TABLE rm_own_key (
  brand CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  state VARCHAR(400) CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
