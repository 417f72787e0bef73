-- The page Channels reads sightings from these two indexes alone: those outside a territory, and those of a partner in the order of their items.
ALTER TABLE item_sighting
  ADD KEY item_sighting_concern (concern, epoch_day, product_id, origin),
  ADD KEY item_sighting_holder (holder, ref, item_index, epoch_day, product_id);

-- Lists the places that have checks.
ALTER TABLE check_day ADD KEY check_day_place (place);
