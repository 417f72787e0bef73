-- The item of a report. It stays unknown in the operators' database, and for earlier reports, because SQL cannot decode a code.
ALTER TABLE problem_report
  ADD COLUMN ref VARCHAR(5) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN item_index INT NOT NULL DEFAULT -1,
  ADD COLUMN product_id CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD KEY problem_report_item (ref, item_index),
  ADD KEY problem_report_reference (reference);

UPDATE problem_report r JOIN code_batch b ON CONVERT(b.ref USING utf8mb4) COLLATE utf8mb4_unicode_ci = LEFT(r.serial, 5)
SET r.product_id = b.product_id;

-- What people did about an alert, in order.
CREATE TABLE case_entry (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  alert_id BIGINT NOT NULL,
  kind VARCHAR(12) CHARACTER SET ascii NOT NULL,
  -- a colleague's name, or the partner's
  who VARCHAR(120) NOT NULL,
  -- the assignee's name, the photo's hash, the report's reference, the decision, or ''
  subject VARCHAR(120) NOT NULL,
  words VARCHAR(2000) NOT NULL,
  written_at BIGINT NOT NULL,
  KEY case_entry_alert (alert_id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

CREATE TABLE case_photo (
  alert_id BIGINT NOT NULL,
  hash CHAR(64) CHARACTER SET ascii NOT NULL,
  content MEDIUMBLOB NOT NULL,
  added_at BIGINT NOT NULL,
  PRIMARY KEY (alert_id, hash)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Reports that raised an alert, or that a person attached to it.
CREATE TABLE case_report (
  alert_id BIGINT NOT NULL,
  report_id CHAR(32) CHARACTER SET ascii NOT NULL,
  raised TINYINT(1) NOT NULL,
  PRIMARY KEY (alert_id, report_id),
  KEY case_report_report (report_id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- A brand's question to a partner. Both databases have the row; the partner's copy has alert_id 0 and no asked_by.
CREATE TABLE case_question (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  alert_id BIGINT NOT NULL,
  asked_by CHAR(32) CHARACTER SET ascii NOT NULL,
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  brand_name VARCHAR(120) NOT NULL,
  product_name VARCHAR(200) NOT NULL,
  lot VARCHAR(40) NOT NULL,
  -- how many items it is about; case_question_item may list fewer
  items INT NOT NULL,
  words VARCHAR(2000) NOT NULL,
  asked_at BIGINT NOT NULL,
  answer VARCHAR(2000) NOT NULL DEFAULT '',
  answered_at BIGINT NOT NULL DEFAULT 0,
  KEY case_question_open (alert_id, answered_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

CREATE TABLE case_question_item (
  question_id CHAR(32) CHARACTER SET ascii NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  case_number VARCHAR(32) CHARACTER SET ascii NOT NULL,
  pallet_number VARCHAR(32) CHARACTER SET ascii NOT NULL,
  shipped_at BIGINT NOT NULL,
  -- regions, separated by spaces; a guessed one ends with ~
  places VARCHAR(100) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (question_id, ref, first_index)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
