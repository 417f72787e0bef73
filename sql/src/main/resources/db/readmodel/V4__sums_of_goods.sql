-- Sums over rm_run and rm_event for lists and numbers; the projection keeps them in the transaction that writes those tables.
-- product_id is '' for goods of other brands: only a brand's own read model knows its batches.

-- Items of a batch with one holder, receiver, place and status. The place of sold items is that of the sale.
-- since: when items last joined; on the way: when the oldest open shipment left. due, usual_millis: of that shipment, else 0.
CREATE TABLE rm_holding (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  custodian CHAR(32) CHARACTER SET ascii NOT NULL,
  addressee CHAR(32) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  status VARCHAR(12) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  items INT NOT NULL,
  since BIGINT NOT NULL,
  due BIGINT NOT NULL DEFAULT 0,
  usual_millis BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (ref, custodian, addressee, place, status),
  KEY rm_holding_product (product_id),
  KEY rm_holding_holder (addressee, custodian, product_id, items),
  KEY rm_holding_place (place),
  -- the two orders of the list hold every column, so that a late page skips its 10,000 rows inside the index
  KEY rm_holding_since (since, ref, custodian, addressee, place, status, product_id, items, due, usual_millis),
  KEY rm_holding_items (items, ref, custodian, addressee, place, status, product_id, since, due, usual_millis),
  KEY rm_holding_due (due)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Items of a batch that left a place for a receiver at one time. arrived_at: the first receipt, or 0.
CREATE TABLE rm_shipment (
  custodian CHAR(32) CHARACTER SET ascii NOT NULL,
  addressee CHAR(32) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  sent_at BIGINT NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  open_items INT NOT NULL,
  usual_millis BIGINT NOT NULL,
  arrived_at BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (custodian, addressee, place, sent_at, ref),
  KEY rm_shipment_open (ref, open_items)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Sales less the sales that were taken back, by day since 1970 (UTC).
CREATE TABLE rm_sale (
  epoch_day INT NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  custodian CHAR(32) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  items INT NOT NULL,
  PRIMARY KEY (epoch_day, ref, custodian, place),
  KEY rm_sale_product (product_id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- What is projected already is summed up here, because consumers would get no answers during a new projection.
-- Usual transit times begin with the next shipments.
INSERT INTO rm_holding (ref, custodian, addressee, place, status, product_id, items, since)
SELECT g.ref, g.custodian, g.addressee, g.here, g.status, COALESCE(b.product_id, ''), g.items, COALESCE(e.newest, b.block_time, 0)
FROM (SELECT ref, custodian, addressee, IF(status = 'sold', region, place) AS here, status, SUM(last_index - first_index + 1) AS items
      FROM rm_run WHERE status <> '' GROUP BY ref, custodian, addressee, here, status) g
LEFT JOIN rm_batch b ON b.ref = g.ref
LEFT JOIN (SELECT ref, author, to_party, MAX(block_time) AS newest FROM rm_event GROUP BY ref, author, to_party) e
  ON e.ref = g.ref AND e.author = g.custodian AND e.to_party = g.addressee;

UPDATE rm_holding SET due = since + 48 * 3600000 WHERE addressee <> '';

INSERT INTO rm_shipment (custodian, addressee, place, sent_at, ref, open_items, usual_millis)
SELECT custodian, addressee, place, MIN(since), ref, SUM(items), 0 FROM rm_holding WHERE addressee <> ''
GROUP BY custodian, addressee, place, ref;

-- An event has only the state before it. What a correction left behind stands in the item's next event, or in its run.
INSERT INTO rm_sale (epoch_day, ref, custodian, place, product_id, items)
SELECT s.epoch_day, s.ref, s.seller, s.here, COALESCE(MAX(b.product_id), ''), SUM(s.items)
FROM (SELECT c.epoch_day, c.ref,
             IF(c.prior_status = 'sold', c.prior_custodian, c.author) AS seller,
             IF(c.prior_status = 'sold', c.prior_region, SUBSTRING(c.outcome, 6)) AS here,
             IF(c.prior_status = 'sold', -c.items, c.items) AS items
      FROM (SELECT IF(e.captured_at > 0, e.captured_at, e.block_time) DIV 86400000 AS epoch_day, e.ref, e.author, e.prior_status,
                   e.prior_custodian, e.prior_region, e.last_index - e.first_index + 1 AS items,
                   CASE e.act WHEN 'sell' THEN CONCAT('sold ', e.region) WHEN 'return' THEN 'released ' ELSE COALESCE(
                     (SELECT CONCAT(n.prior_status, ' ', n.prior_region) FROM rm_event n WHERE n.ref = e.ref
                        AND e.first_index BETWEEN n.first_index AND n.last_index AND n.leaf_index > e.leaf_index
                        ORDER BY n.leaf_index LIMIT 1),
                     (SELECT CONCAT(r.status, ' ', r.region) FROM rm_run r WHERE r.ref = e.ref
                        AND e.first_index BETWEEN r.first_index AND r.last_index)) END AS outcome
            FROM rm_event e WHERE e.act IN ('sell', 'return', 'correct')) c
      WHERE c.prior_status = 'sold' AND c.outcome LIKE 'released %' OR c.prior_status <> 'sold' AND c.outcome LIKE 'sold %') s
LEFT JOIN rm_batch b ON b.ref = s.ref
GROUP BY s.epoch_day, s.ref, s.seller, s.here;
