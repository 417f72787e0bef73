-- A division is a city or county, like CN-4403 or FR-ARA.lyon, or ''. `place` and `origin` keep its ISO region.
-- located: the place comes from a position. neighbour: that position is in a city next to the territory.
ALTER TABLE item_sighting
  ADD COLUMN division VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN origin_division VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN located TINYINT(1) NOT NULL DEFAULT 0,
  ADD COLUMN neighbour TINYINT(1) NOT NULL DEFAULT 0;

-- The first serves the page Channels, the second tells where the goods of a region's partners usually go.
ALTER TABLE item_sighting
  ADD KEY item_sighting_city (concern, epoch_day, product_id, origin, origin_division, division, abroad, source_hash, second_source_hash),
  ADD KEY item_sighting_origin (origin, epoch_day, origin_division, division);

-- Those checks of item_check_day whose city is known. located: how many of them have it from a position.
CREATE TABLE item_check_city (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  epoch_day INT NOT NULL,
  division VARCHAR(64) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  checks INT NOT NULL,
  located INT NOT NULL,
  in_other_month INT NOT NULL,
  PRIMARY KEY (ref, item_index, epoch_day, division),
  KEY item_check_city_day (epoch_day, product_id, place, checks, in_other_month)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Like `places`, but with divisions where they are known; '' if there is none.
ALTER TABLE alert ADD COLUMN areas VARCHAR(3300) CHARACTER SET ascii NOT NULL DEFAULT '';
ALTER TABLE case_question_item ADD COLUMN areas VARCHAR(700) CHARACTER SET ascii NOT NULL DEFAULT '';
