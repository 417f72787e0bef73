-- After large-brand.sql: 70,000 more groups of unsold goods, so that its wines have 100,000, and a name that looks like a formula.
INSERT INTO rm_holding (ref, custodian, addressee, place, status, product_id, items, since)
WITH RECURSIVE t (k) AS (SELECT 10 UNION ALL SELECT k + 1 FROM t WHERE k < 23)
SELECT ref, brand, '', CONCAT('TR-', k), 'released', product_id, k, block_time FROM rm_batch, t WHERE leaf_index >= 1000000;
UPDATE product SET name = '=1+1 Wine' WHERE name = 'Wine 0007';
UPDATE table_version SET version = version + 1;
