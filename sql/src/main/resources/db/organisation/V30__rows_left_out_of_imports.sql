-- The numbers of the rows that a commit left out; a later check cannot tell them from the recorded ones.
ALTER TABLE movement_import ADD COLUMN left_out MEDIUMTEXT CHARACTER SET ascii NULL;
