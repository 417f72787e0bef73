-- A small job may also run in the lane that long ones leave free.
ALTER TABLE job ADD COLUMN small BOOLEAN NOT NULL DEFAULT FALSE;
