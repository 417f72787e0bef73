-- What consumers are told of a restore. incomplete: ids of products and refs of batches, separated by spaces.
CREATE TABLE restore_gap (
  restored_at BIGINT NOT NULL PRIMARY KEY,
  backup_at BIGINT NOT NULL,
  loses_entries TINYINT(1) NOT NULL,
  incomplete MEDIUMTEXT CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
