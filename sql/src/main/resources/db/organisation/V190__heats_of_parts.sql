-- The heat of a part whose record also has a lot. One heat feeds many lots.
ALTER TABLE part_record
  ADD COLUMN heat VARCHAR(80) NOT NULL DEFAULT '',
  ADD KEY part_record_heat (heat);
