-- What partners' EPCIS events call recalled, stolen or damaged, by the subject of its alert.
CREATE TABLE partner_goods_report (
  subject VARCHAR(160) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  -- SHA-256 of the event's id
  event_hash CHAR(64) CHARACTER SET ascii NOT NULL,
  -- '' and -1 for a quantity
  ref VARCHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  PRIMARY KEY (subject, event_hash, ref, item_index)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
