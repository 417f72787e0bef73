-- Where each part stands that a gate has seen, loose or in a unit. The decisions themselves stay in receiving_scan.
CREATE TABLE receiving_part (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  -- the party that shipped it here
  sender CHAR(32) CHARACTER SET ascii NOT NULL,
  -- the outermost unit in which it came, or ''
  unit_id CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  state VARCHAR(8) CHARACTER SET ascii NOT NULL,
  reasons VARCHAR(200) CHARACTER SET ascii NOT NULL,
  -- the last reasons against the part itself; they stay when it is let in or sent back
  refused_for VARCHAR(200) CHARACTER SET ascii NOT NULL,
  sample VARCHAR(6) CHARACTER SET ascii NOT NULL DEFAULT 'NONE',
  -- deviating values, canonical JSON, or ''
  findings MEDIUMTEXT NOT NULL,
  gate_id CHAR(32) CHARACTER SET ascii NOT NULL,
  -- the newest decision; '' while the part waits for its first one
  scan_id CHAR(32) CHARACTER SET ascii NOT NULL,
  -- the newest row of the outbox by which a gate moved it, or 0
  outbox_id BIGINT NOT NULL,
  order_id BIGINT NOT NULL DEFAULT 0,
  changed_at BIGINT NOT NULL,
  PRIMARY KEY (ref, item_index),
  KEY receiving_part_state (state, gate_id),
  KEY receiving_part_scan (scan_id),
  KEY receiving_part_order (order_id, state)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- A loose part stands where its last decision left it; scans of parts that were in already, or not sent, say nothing about that.
INSERT INTO receiving_part (ref, item_index, product_id, sender, state, reasons, refused_for, findings, gate_id, scan_id, outbox_id, changed_at)
SELECT s.ref, s.item_index, s.product_id,
       COALESCE((SELECT a.party_id FROM part_draw d JOIN part_allotment a ON a.id = d.allotment_id WHERE d.ref = s.ref), ''),
       IF(s.decision = 'ACCEPT', 'IN', 'ASIDE'), s.reasons,
       IF(s.reasons REGEXP 'TOLERANCE|DIFFERS|PUT_ASIDE|ON_HOLD|RECALLED|NOT_AUTHORISED|WRONG_PART', s.reasons, ''),
       '', s.gate_id, s.id, IF(s.decision = 'ACCEPT', s.outbox_id, 0), s.decided_at
FROM (SELECT r.*, ROW_NUMBER() OVER (PARTITION BY ref, item_index ORDER BY decided_at DESC, place DESC) AS age
      FROM receiving_scan r
      WHERE ref IS NOT NULL AND reasons NOT REGEXP 'ALREADY_RECEIVED|NOT_ADDRESSED|CANCELLED|IN_UNIT') s
WHERE s.age = 1;

ALTER TABLE part_hold
  ADD COLUMN lifted_by_name VARCHAR(120) NOT NULL DEFAULT '',
  ADD COLUMN lifted_words VARCHAR(300) NOT NULL DEFAULT '';

ALTER TABLE part_record
  ADD COLUMN lot VARCHAR(80) NOT NULL DEFAULT '',
  ADD KEY part_record_lot (lot);

-- What a manufacturer ordered from a supplier. Days count since 1970 (UTC); promised_day 0 = not answered.
CREATE TABLE part_order (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  number VARCHAR(40) NOT NULL,
  party_id CHAR(32) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  pieces INT NOT NULL,
  due_day INT NOT NULL,
  promised_day INT NOT NULL DEFAULT 0,
  ordered_by CHAR(32) CHARACTER SET ascii NOT NULL,
  ordered_at BIGINT NOT NULL,
  cancelled_at BIGINT NOT NULL DEFAULT 0,
  -- spares the gate counting the parts of old orders at each scan
  filled BOOLEAN NOT NULL DEFAULT FALSE,
  UNIQUE KEY part_order_of (party_id, product_id, number)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- A manufacturer's quality notice as sent to one supplier, and the answer.
CREATE TABLE quality_claim (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  notice_id CHAR(32) CHARACTER SET ascii NOT NULL,
  party_id CHAR(32) CHARACTER SET ascii NOT NULL,
  -- this supplier's share of the goods
  items MEDIUMTEXT CHARACTER SET ascii NOT NULL,
  state VARCHAR(8) CHARACTER SET ascii NOT NULL,
  due_day INT NOT NULL,
  sent_by CHAR(32) CHARACTER SET ascii NOT NULL,
  sent_at BIGINT NOT NULL,
  answer VARCHAR(1000) NOT NULL DEFAULT '',
  answered_by_name VARCHAR(120) NOT NULL DEFAULT '',
  changed_at BIGINT NOT NULL,
  UNIQUE KEY quality_claim_of (notice_id, party_id),
  KEY quality_claim_party (party_id, sent_at),
  CONSTRAINT quality_claim_notice FOREIGN KEY (notice_id) REFERENCES quality_notice (id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- What was done with an item at the assembly bench: MADE, CHECKED, REWORKED, SCRAPPED.
CREATE TABLE bench_step (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  step VARCHAR(8) CHARACTER SET ascii NOT NULL,
  words VARCHAR(300) NOT NULL,
  by_name VARCHAR(120) NOT NULL,
  done_at BIGINT NOT NULL,
  KEY bench_step_item (ref, item_index)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
