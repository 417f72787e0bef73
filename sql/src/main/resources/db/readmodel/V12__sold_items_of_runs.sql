-- A row of stock within one group of 64 item numbers marks the items that its custodian has sold, so that a sale does not split it.
-- sold_bits: bit n stands for item first_index + n. Such an item has the status 'sold', the region sold_region and no unit.
ALTER TABLE rm_run
  ADD COLUMN sold_bits BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN sold_region VARCHAR(6) CHARACTER SET ascii NOT NULL DEFAULT '';
