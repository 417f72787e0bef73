-- The certificate that the records of a maker's lot name is listed among the brand's files, so that it can be withdrawn.
-- Such a row has no note on the chain (leaf_index -1), because the records commit to the file.
ALTER TABLE attachment
  ADD COLUMN product_id VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN record_lot VARCHAR(80) COLLATE utf8mb4_bin NOT NULL DEFAULT '';

INSERT INTO attachment (id, kind, file_hash, file_name, ref, first_index, last_index, lot_id, maker_party, heat, author_party, added_at,
                        salt, details_salt, outbox_id, outbox_entry, leaf_index, product_id, record_lot)
SELECT SHA2(CONCAT(CONVERT(CONCAT(file_hash, author_party, product_id) USING utf8mb4) COLLATE utf8mb4_bin, lot), 256),
       'certificate', file_hash, '', '', 0, 0, '', author_party, '', author_party, MIN(written_at), '', '', 0, 0, -1, product_id, lot
FROM (
  -- canonical JSON begins with {"certificate":"
  SELECT CONVERT(SUBSTRING(r.content, 17, 64) USING ascii) AS file_hash, r.author_party, r.product_id,
         r.lot COLLATE utf8mb4_bin AS lot, r.written_at
  FROM part_record r JOIN part_number n ON n.product_id = r.product_id
  WHERE r.content NOT LIKE '{"certificate":""%'
) named
GROUP BY file_hash, author_party, product_id, lot;
