-- Goods with a pack's steps stay under its stops while it is off, until two administrators release them.
ALTER TABLE pack_choice ADD COLUMN goods_released TINYINT(1) NOT NULL DEFAULT 0;
