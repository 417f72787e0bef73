-- A part number's own plan for sampling lots: either a sample size with its acceptance number, or an inspection level with its AQL.
CREATE TABLE part_sampling_plan (
  product_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  sample_size INT NOT NULL,
  acceptance_number INT NOT NULL,
  inspection_level VARCHAR(3) CHARACTER SET ascii NOT NULL,
  aql VARCHAR(5) CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The sample of a lot, which all gates share.
CREATE TABLE receiving_lot (
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  lot CHAR(32) CHARACTER SET ascii NOT NULL,
  -- as its maker wrote it, or ''
  number VARCHAR(80) NOT NULL,
  measured INT NOT NULL,
  failed INT NOT NULL,
  -- what part_hold.placed_by has for the holds that stopped the lot, or '' if it was never stopped
  hold_cause CHAR(32) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (product_id, lot),
  KEY receiving_lot_hold (hold_cause)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- A gate measured the first parts of each lot until enough had passed.
INSERT INTO receiving_lot (product_id, lot, number, measured, failed, hold_cause)
SELECT c.product_id, c.lot, '', MAX(LEAST(c.judged, g.sampling_n)), 0, ''
FROM receiving_gate_count c JOIN receiving_gate g ON g.id = c.gate_id
WHERE c.lot <> '' GROUP BY c.product_id, c.lot;

DELETE FROM receiving_gate_count WHERE lot <> '' OR gate_id IN (SELECT id FROM receiving_gate WHERE sampling <> 'EVERY');
ALTER TABLE receiving_gate_count DROP PRIMARY KEY, DROP COLUMN lot, ADD PRIMARY KEY (gate_id, product_id);

-- The text of the rule that refused a receipt, in Chinese. The decision's document has only the English one, in words.
ALTER TABLE receiving_scan ADD COLUMN words_chinese VARCHAR(300) NOT NULL DEFAULT '';
