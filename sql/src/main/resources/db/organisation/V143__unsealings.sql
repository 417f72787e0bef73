-- Whether the first use of an item's hidden code records it as opened.
ALTER TABLE product ADD COLUMN records_unsealing BOOLEAN NOT NULL DEFAULT FALSE;

-- The first use of an item's hidden code. A withdrawn row stays until the next use replaces it.
CREATE TABLE unsealing (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  -- 0 and '' for a voucher that was given before the product had the setting
  opened_at BIGINT NOT NULL DEFAULT 0,
  opened_on VARCHAR(10) CHARACTER SET ascii NOT NULL DEFAULT '',
  -- a city, region or country, or ''
  area VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  -- the partner that had the item, or ''
  partner VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  browser_hash VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  withdrawn BOOLEAN NOT NULL DEFAULT FALSE,
  PRIMARY KEY (ref, item_index),
  KEY unsealing_time (opened_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The days and places at which strangers checked an opened item.
CREATE TABLE unsealing_check (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  day_start BIGINT NOT NULL,
  area VARCHAR(64) CHARACTER SET ascii NOT NULL,
  partner VARCHAR(32) CHARACTER SET ascii NOT NULL,
  with_hidden_code BOOLEAN NOT NULL,
  PRIMARY KEY (ref, item_index, day_start, area),
  KEY unsealing_check_partner (partner, with_hidden_code, day_start),
  KEY unsealing_check_day (day_start)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
