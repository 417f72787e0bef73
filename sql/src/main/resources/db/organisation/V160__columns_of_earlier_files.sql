-- The columns that were chosen for a recorded file. layout is the SHA-256 of its kind and header.
CREATE TABLE file_layout (
  layout CHAR(64) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  columns_chosen MEDIUMTEXT CHARACTER SET ascii NOT NULL,
  used_at BIGINT NOT NULL,
  KEY file_layout_used (used_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
