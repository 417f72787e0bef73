ALTER TABLE application ADD COLUMN registration_number VARCHAR(40) NOT NULL DEFAULT '';
