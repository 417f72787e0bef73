-- case_id: the unit that held the item when it was shipped to its holder, or ''; earlier rows count as loose items.
-- county_unknown: the territory has only some counties of the city, and the consumer chose none.
-- sold_there: the holder recorded the item's sale at this place.
ALTER TABLE item_sighting
  ADD COLUMN case_id CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN county_unknown TINYINT(1) NOT NULL DEFAULT 0,
  ADD COLUMN sold_there TINYINT(1) NOT NULL DEFAULT 0;

ALTER TABLE item_sighting
  DROP KEY item_sighting_city,
  ADD KEY item_sighting_city (concern, epoch_day, product_id, origin, origin_division, division, abroad, source_hash, second_source_hash, case_id);
