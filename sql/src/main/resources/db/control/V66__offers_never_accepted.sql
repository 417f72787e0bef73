-- TRUE for an offer that is open or was declined, unless the partner has worked for this brand before.
-- Existing rows count as accepted once, because nothing tells a former partner from one that only had an offer.
ALTER TABLE partnership ADD COLUMN never_accepted BOOLEAN NOT NULL DEFAULT FALSE;
