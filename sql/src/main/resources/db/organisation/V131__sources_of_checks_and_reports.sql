-- A source hash is 16 bits of a keyed hash of a consumer's /24 or /48. Rows from before have 0, and each counts as a source of its own.
-- second_source_hash: of the first other network that checked the item at this place, or 0.
ALTER TABLE item_sighting
  ADD COLUMN source_hash INT NOT NULL DEFAULT 0,
  ADD COLUMN second_source_hash INT NOT NULL DEFAULT 0;
ALTER TABLE item_sighting ADD KEY item_sighting_source (concern, epoch_day, product_id, source_hash, second_source_hash);

-- What each of the last sources has added to the item's history, separated by spaces.
ALTER TABLE item_check_sum ADD COLUMN source_hashes VARCHAR(1200) CHARACTER SET ascii NOT NULL DEFAULT '';

ALTER TABLE problem_report ADD COLUMN source_hash INT NOT NULL DEFAULT 0;

-- Of the last reused link that was counted.
ALTER TABLE tag_tap ADD COLUMN source_hash INT NOT NULL DEFAULT 0;

-- The partner of an alert that too few sources back. It moves to `partner` when more agree or a person takes the case.
ALTER TABLE alert ADD COLUMN withheld_partner CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';
