-- The product and lots that a notification is about, where its argument has only a batch reference or a lot number.
ALTER TABLE notice ADD COLUMN goods VARCHAR(200) NOT NULL DEFAULT '';
