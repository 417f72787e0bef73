-- Whether the restore took over the blocks of a newer chain, and whether an entry of those is complete.
ALTER TABLE restore_review ADD COLUMN adopted TINYINT(1) NOT NULL DEFAULT 0;
ALTER TABLE lost_record ADD COLUMN kept TINYINT(1) NOT NULL DEFAULT 0;
