-- Who complained, who follows the notice up, and what was found. A notice has a row once any of it is entered.
CREATE TABLE quality_complaint (
  notice_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  customer VARCHAR(200) NOT NULL,
  owner_id VARCHAR(32) CHARACTER SET ascii NOT NULL,
  owner_name VARCHAR(120) NOT NULL,
  team VARCHAR(500) NOT NULL,
  -- like 2027-01-31, or ''
  due VARCHAR(10) CHARACTER SET ascii NOT NULL,
  containment TEXT NOT NULL,
  root_cause TEXT NOT NULL,
  corrective_action TEXT NOT NULL,
  verification TEXT NOT NULL,
  prevention TEXT NOT NULL,
  CONSTRAINT quality_complaint_notice FOREIGN KEY (notice_id) REFERENCES quality_notice (id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The content is in media_file. claim_id: of the supplier's answer that brought the file, or ''.
CREATE TABLE quality_notice_file (
  notice_id CHAR(32) CHARACTER SET ascii NOT NULL,
  claim_id VARCHAR(32) CHARACTER SET ascii NOT NULL,
  hash CHAR(64) CHARACTER SET ascii NOT NULL,
  name VARCHAR(200) NOT NULL,
  for_suppliers BOOLEAN NOT NULL,
  added_by_name VARCHAR(120) NOT NULL,
  added_at BIGINT NOT NULL,
  PRIMARY KEY (notice_id, claim_id, hash),
  CONSTRAINT quality_notice_file_notice FOREIGN KEY (notice_id) REFERENCES quality_notice (id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Goods that were added to a notice later. Their items are in quality_notice_item.
CREATE TABLE quality_notice_addition (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  notice_id CHAR(32) CHARACTER SET ascii NOT NULL,
  about VARCHAR(200) NOT NULL,
  items INT NOT NULL,
  added_by_name VARCHAR(120) NOT NULL,
  added_at BIGINT NOT NULL,
  CONSTRAINT quality_notice_addition_notice FOREIGN KEY (notice_id) REFERENCES quality_notice (id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- lots: the supplier's own numbers for the goods. corrections: how often the answer was replaced.
ALTER TABLE quality_claim
  ADD COLUMN lots VARCHAR(1000) NOT NULL DEFAULT '',
  ADD COLUMN containment TEXT NOT NULL,
  ADD COLUMN root_cause TEXT NOT NULL,
  ADD COLUMN corrective_action TEXT NOT NULL,
  ADD COLUMN verification TEXT NOT NULL,
  ADD COLUMN prevention TEXT NOT NULL,
  ADD COLUMN answered_via VARCHAR(8) CHARACTER SET ascii NOT NULL DEFAULT 'ACCOUNT',
  ADD COLUMN corrections INT NOT NULL DEFAULT 0;
