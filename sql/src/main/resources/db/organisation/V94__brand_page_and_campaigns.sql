-- An empty accent is the band's colour, and empty blocks are the usual order.
ALTER TABLE brand_colour
  ADD COLUMN accent VARCHAR(7) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN blocks VARCHAR(200) CHARACTER SET ascii NOT NULL DEFAULT '';

CREATE TABLE brand_phrase (
  original_hash CHAR(64) CHARACTER SET ascii NOT NULL,
  language VARCHAR(10) CHARACTER SET ascii NOT NULL,
  original TEXT NOT NULL,
  translation TEXT NOT NULL,
  PRIMARY KEY (original_hash, language)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Items whose hidden codes were given out for printing.
CREATE TABLE hidden_code_range (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  PRIMARY KEY (ref, first_index, last_index)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The request for a print order has no range, so its whole batch counts.
INSERT INTO hidden_code_range (ref, first_index, last_index)
  SELECT DISTINCT b.ref,
    COALESCE(CAST(JSON_EXTRACT(a.content, '$.first') AS SIGNED), 0),
    COALESCE(CAST(JSON_EXTRACT(a.content, '$.last') AS SIGNED), b.count - 1)
  FROM approval_request a JOIN code_batch b ON b.ref = a.subject
  WHERE a.state = 'APPROVED' AND (a.content LIKE '%"secret":1%'
    -- in format 1, every CSV export has them
    OR (a.kind = 'codes.export' AND a.content LIKE '%"format":"CSV"%' AND a.content NOT LIKE '%"secret":%'));

-- Empty product_id and markets stand for all. Days are counted since 1970, in UTC.
CREATE TABLE campaign (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  title VARCHAR(120) NOT NULL,
  terms VARCHAR(600) NOT NULL,
  link VARCHAR(300) NOT NULL,
  product_id VARCHAR(32) CHARACTER SET ascii NOT NULL,
  markets TEXT CHARACTER SET ascii NOT NULL,
  first_day INT NOT NULL,
  last_day INT NOT NULL,
  stopped BOOLEAN NOT NULL DEFAULT FALSE,
  unused INT NOT NULL DEFAULT 0,
  given INT NOT NULL DEFAULT 0,
  created_at BIGINT NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- item is "ref/index" once the voucher is given.
CREATE TABLE voucher (
  code VARCHAR(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
  campaign_id CHAR(32) CHARACTER SET ascii NOT NULL,
  item VARCHAR(16) CHARACTER SET ascii NULL,
  UNIQUE KEY voucher_item (item),
  KEY voucher_unused (campaign_id, item)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
