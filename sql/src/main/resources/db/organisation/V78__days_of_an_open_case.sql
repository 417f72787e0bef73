-- The days that the scanned labels of the open case carry; each is an ISO day or ''.
ALTER TABLE packing_station
  ADD COLUMN made_on VARCHAR(10) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN expires_on VARCHAR(10) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN best_before VARCHAR(10) CHARACTER SET ascii NOT NULL DEFAULT '';
