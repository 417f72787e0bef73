-- The day of an item's first check (UTC). Checks from before days were kept have only their month.
ALTER TABLE item_check_sum ADD COLUMN first_day VARCHAR(10) CHARACTER SET ascii NOT NULL DEFAULT '';

-- Whether the place is in a country in which the holder has no territory. Earlier rows know only where the item was last recorded.
ALTER TABLE item_sighting ADD COLUMN abroad TINYINT(1) NOT NULL DEFAULT 0;
UPDATE item_sighting SET abroad = 1 WHERE concern = 'OUTSIDE' AND NOT guessed AND LEFT(origin, 2) NOT IN ('', LEFT(place, 2));

-- The brand's statement that a partner records nothing, although it once did.
ALTER TABLE partner ADD COLUMN silent TINYINT(1) NOT NULL DEFAULT 0;

-- The brand knows that these items of a row of rm_holding have arrived, although their receiver has recorded no receipt.
CREATE TABLE delivery_confirmation (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  custodian CHAR(32) CHARACTER SET ascii NOT NULL,
  addressee CHAR(32) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  items INT NOT NULL,
  confirmed_at BIGINT NOT NULL,
  PRIMARY KEY (addressee, ref, custodian, place)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Goods that the brand has marked as LOST, STOLEN or TESTER: all items of product_id, or else those in goods_mark_item.
CREATE TABLE goods_mark (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  mark VARCHAR(10) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  -- how the person named the goods, without any code
  title VARCHAR(200) NOT NULL,
  words VARCHAR(2000) NOT NULL,
  who VARCHAR(120) NOT NULL,
  marked_at BIGINT NOT NULL,
  -- 0 while it is in force
  lifted_at BIGINT NOT NULL DEFAULT 0,
  KEY goods_mark_product (product_id, lifted_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The items that have a mark now. The rows of a batch do not overlap.
CREATE TABLE goods_mark_item (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  mark_id BIGINT NOT NULL,
  PRIMARY KEY (ref, first_index),
  KEY goods_mark_item_mark (mark_id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The items of a test purchase or a shop visit, with the party that had each by the record.
CREATE TABLE case_item (
  alert_id BIGINT NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  holder CHAR(32) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (alert_id, ref, item_index)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The codes that an alert of several items doubts one by one, such as those that consumers reported.
CREATE TABLE alert_code (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  alert_id BIGINT NOT NULL,
  PRIMARY KEY (ref, item_index, alert_id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO alert_code (ref, item_index, alert_id)
  SELECT DISTINCT p.ref, p.item_index, c.alert_id FROM case_report c JOIN problem_report p ON p.id = c.report_id WHERE c.raised AND p.ref <> '';
