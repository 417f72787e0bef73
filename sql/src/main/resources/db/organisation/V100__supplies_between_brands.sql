-- The GTINs, with blanks between them, of the goods that the supplier may deliver under their maker's codes.
ALTER TABLE part_allotment ADD COLUMN sources VARCHAR(1500) CHARACTER SET ascii NOT NULL DEFAULT '';

-- The GTIN of the goods for which this batch stands in, or ''.
ALTER TABLE part_draw ADD COLUMN source VARCHAR(14) CHARACTER SET ascii NOT NULL DEFAULT '';

-- In the sender's database. party: its own at the customer. awaited: rows of the outbox, with blanks between them.
CREATE TABLE supply_shipment (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  region VARCHAR(6) CHARACTER SET ascii NOT NULL,
  city VARCHAR(80) NOT NULL,
  order_numbers MEDIUMTEXT NOT NULL,
  despatch_number VARCHAR(200) NOT NULL,
  sent_by CHAR(32) CHARACTER SET ascii NOT NULL,
  sent_by_name VARCHAR(120) NOT NULL,
  sent_at BIGINT NOT NULL,
  item_count INT NOT NULL,
  stage VARCHAR(12) CHARACTER SET ascii NOT NULL,
  awaited MEDIUMTEXT NOT NULL,
  failure TEXT NOT NULL,
  failure_in_chinese TEXT NOT NULL,
  KEY supply_shipment_stage (stage),
  KEY supply_shipment_time (sent_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- items: ranges of the batch ref, in the order of their stand-ins. taken_back: a bit for each stand-in.
CREATE TABLE supply_line (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  shipment CHAR(32) CHARACTER SET ascii NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  items MEDIUMTEXT NOT NULL,
  stand_in_ref VARCHAR(5) CHARACTER SET ascii NOT NULL DEFAULT '',
  taken_back BLOB NOT NULL,
  came_back BOOLEAN NOT NULL DEFAULT FALSE,
  to_unlink BOOLEAN NOT NULL DEFAULT FALSE,
  KEY supply_line_shipment (shipment),
  KEY supply_line_stand_ins (stand_in_ref),
  KEY supply_line_to_unlink (to_unlink)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The same lines in the maker's database, also when its distributor sent the goods.
CREATE TABLE supply_link (
  stand_in_ref CHAR(5) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  items MEDIUMTEXT NOT NULL,
  taken_back BLOB NOT NULL,
  came_back BOOLEAN NOT NULL DEFAULT FALSE,
  issued BOOLEAN NOT NULL DEFAULT FALSE,
  KEY supply_link_items (ref, first_index, last_index),
  KEY supply_link_party (party)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- source and cause: hashes by which a maker finds the notices that it has passed on; '' for all other notices.
ALTER TABLE quality_notice
  ADD COLUMN source VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN cause VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN ended_at BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN warns_customers BOOLEAN NOT NULL DEFAULT FALSE,
  ADD COLUMN customer_words VARCHAR(1000) NOT NULL DEFAULT '',
  ADD KEY quality_notice_source (source);

UPDATE quality_notice SET warns_customers = TRUE WHERE severity = 'CRITICAL' AND state NOT IN ('GIVEN', 'CLOSED');

ALTER TABLE part_hold ADD KEY part_hold_author (placed_by, placed_at);

-- These subscribers begin with the next event: holders are not told of old recalls again.
REPLACE INTO event_cursor (subscriber, number)
SELECT s.name, MAX(e.number) FROM domain_event e,
  (SELECT 'quality-notice-holders' AS name UNION SELECT 'returned-supplies' UNION SELECT 'customer-warnings') s
WHERE e.number IS NOT NULL GROUP BY s.name;
