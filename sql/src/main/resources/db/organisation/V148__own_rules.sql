-- The versions of a brand's pack file. Number 0 is its draft, whose content is '' while there is none; each change locks that row first.
-- leaf_index: of the note that commits to the version's rules. dry_run: JSON, or '' until the draft has been tried.
CREATE TABLE rule_set (
  number INT NOT NULL PRIMARY KEY,
  state VARCHAR(8) CHARACTER SET ascii NOT NULL,
  content MEDIUMTEXT NOT NULL,
  dry_run MEDIUMTEXT NOT NULL,
  commitment VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  outbox_id BIGINT NOT NULL DEFAULT 0,
  leaf_index BIGINT NOT NULL DEFAULT 0,
  author VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  changed_at BIGINT NOT NULL DEFAULT 0
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO rule_set (number, state, content, dry_run) VALUES (0, 'DRAFT', '', '');
INSERT INTO table_version (name) VALUES ('rule_set');

-- The brand's fields become version 1. A choice has no control characters, so only backslashes and quotes need escaping.
SET SESSION group_concat_max_len = 4000000;
INSERT INTO rule_set (number, state, content, dry_run)
SELECT 1, 'APPLIED', CONCAT(
    '{"format":1,"fields":[',
    GROUP_CONCAT(CONCAT(
        '{"id":"', id, '","of":"', LOWER(target), '","type":"', REPLACE(LOWER(type), '_', '-'),
        '","label":{"en":', JSON_QUOTE(label_en), ',"zh":', JSON_QUOTE(label_zh), '}',
        IF(unit = '', '', CONCAT(',"unit":', JSON_QUOTE(unit))),
        IF(choices = '', '', CONCAT(',"choices":["',
            REPLACE(REPLACE(REPLACE(choices, _utf8mb4 x'5C', _utf8mb4 x'5C5C'), '"', _utf8mb4 x'5C22'), _utf8mb4 x'0A', '","'), '"]')),
        IF(retired, ',"closed":true}', '}')) ORDER BY place),
    '],"page":[',
    COALESCE(GROUP_CONCAT(IF(shown, CONCAT('"', LOWER(target), '.', id, '"'), NULL) ORDER BY place), ''),
    ']}'), ''
FROM brand_field HAVING COUNT(*) > 0;
