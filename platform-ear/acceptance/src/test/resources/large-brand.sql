-- 5,000 products with one order of 200 codes and one lot each, and 300 partners. Each order lies in ten groups of 20:
-- one in a case with the brand, one on the way, four with partners, four sold.
SET collation_connection = ascii_general_ci;
CREATE TEMPORARY TABLE n AS WITH RECURSIVE t (k) AS (SELECT 0 UNION ALL SELECT k + 1 FROM t WHERE k < 249)
SELECT a.k * 250 + b.k AS i FROM t a, t b WHERE a.k < 200;
SELECT brand, licence_id, block_time INTO @brand, @licence, @now FROM rm_batch LIMIT 1;
CREATE TEMPORARY TABLE g AS SELECT i, i % 10 AS k, CONCAT('U', LPAD(i DIV 10, 4, '0')) AS ref, MD5(i DIV 10) AS product,
  IF(i % 10 < 2, @brand, MD5(CONCAT('partner', i * 7 % 299))) AS custodian, IF(i % 10 = 1, MD5(CONCAT('partner', i % 299)), '') AS addressee,
  ELT(1 + i % 11, 'DE-HH', 'DE-BY', 'FR-ARA', 'FR-IDF', 'CN-SH', 'CN-GD', 'JP-13', 'US-NY', 'US-CA', 'BR-SP', 'AU-NSW') AS place,
  IF(i % 10 < 6, 'released', 'sold') AS status, @now - i * 7919 % 50000 * 50000 AS at FROM n;
INSERT INTO product (id, gtin, name, sheet, sheet_hash, created_at)
SELECT MD5(i), LPAD(i, 14, '0'), CONCAT('Wine ', LPAD(i, 4, '0')), CONCAT('{"attributes":{},"description":"', REPEAT('Dry. ', 100), '","name":"Wine"}'), '', @now
FROM n WHERE i < 5000;
INSERT INTO partner (party_id, name, created_at) SELECT MD5(CONCAT('partner', i)), CONCAT('Partner ', LPAD(i, 3, '0')), @now FROM n WHERE i < 300;
INSERT INTO rm_authorisation (id, by_party, to_party, acts, products, regions, from_time, until_time)
SELECT MD5(i), @brand, MD5(CONCAT('partner', i)), 'receive sell', MD5(i), 'DE FR', @now, @now + 86400000 FROM n WHERE i < 300;
INSERT INTO code_batch (ref, product_id, gtin, count, licence_id, root, wrapped_key, outbox_id, ordered_by, ordered_at, state)
SELECT g.ref, g.product, b.gtin, 200, @licence, b.root, b.wrapped_key, b.outbox_id, b.ordered_by, g.at, b.state
FROM g, (SELECT * FROM code_batch ORDER BY count LIMIT 1) b WHERE k = 0;
INSERT INTO rm_batch SELECT ref, @brand, product, @licence, 200, 1, at, 1000000 + i FROM g WHERE k = 0;
INSERT INTO rm_unit (id, custodian, place, last_leaf) SELECT MD5(i), custodian, place, 1000000 + i FROM g WHERE k = 0;
INSERT INTO production_lot (id, product_id, label, created_at) SELECT product, product, CONCAT('L', i), at FROM g WHERE k = 0;
INSERT INTO rm_run (ref, first_index, last_index, status, custodian, addressee, place, unit, lot)
SELECT ref, k * 20, k * 20 + 19, status, custodian, addressee, place, IF(k = 0, MD5(i), ''), product FROM g;
INSERT INTO rm_event (leaf_index, part, ref, first_index, last_index, act, author, region, height, block_time)
SELECT 1000000 + i, 0, ref, k * 20, k * 20 + 19, IF(k < 6, 'receive', 'sell'), custodian, place, 1, at FROM g;
INSERT INTO rm_holding SELECT ref, custodian, addressee, place, status, product, 20, at, IF(k = 1, at + 172800000, 0), 0, 0 FROM g;
INSERT INTO rm_flow SELECT at DIV 900000, ref, custodian, 'sold', place, product, 20 FROM g WHERE k > 5;
INSERT INTO check_day (epoch_day, product_id, place, checks) SELECT at DIV 86400000, product, place, 1 + i % 9 FROM g;
INSERT INTO item_check_sum (ref, item_index, checks) SELECT ref, k * 20, 1 + i % 9 FROM g;
SELECT MIN(stage) INTO @stage FROM item_check_day;
INSERT INTO item_check_day (ref, item_index, epoch_day, stage, place, guessed, checks, wrong_inner_codes, second_claims)
SELECT ref, k * 20, at DIV 86400000, @stage, place, FALSE, 1 + i % 9, 0, 0 FROM g;
ANALYZE TABLE product, production_lot, code_batch, rm_batch, rm_unit, rm_run, rm_event, rm_holding, rm_flow, check_day, item_check_sum, item_check_day;
UPDATE table_version SET version = version + 1;
