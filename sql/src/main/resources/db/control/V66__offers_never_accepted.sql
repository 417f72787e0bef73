-- TRUE for an offer that is open or was declined, unless the partner has worked for this brand before.
-- Partnerships that have ended already count as accepted, because nothing tells them from declined offers.
ALTER TABLE partnership ADD COLUMN never_accepted BOOLEAN NOT NULL DEFAULT FALSE;

UPDATE partnership SET never_accepted = TRUE WHERE state = 'OFFERED';
