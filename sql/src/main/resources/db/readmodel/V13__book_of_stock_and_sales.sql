-- How many items went from one account to another in a quarter of an hour since 1970, so that days can be summed up in any time zone.
-- An account is a party, or one of those that FlowAccount names. place: the region of a sale or an opening, else ''.
CREATE TABLE rm_flow (
  quarter_hour INT NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  source VARCHAR(32) CHARACTER SET ascii NOT NULL,
  target VARCHAR(32) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  items INT NOT NULL,
  PRIMARY KEY (quarter_hour, ref, source, target, place),
  KEY rm_flow_source (source, target)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The opened items of a brand, with the party for which each counts, and its sale if one was recorded before.
CREATE TABLE rm_opened (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  opened_at BIGINT NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  sold BOOLEAN NOT NULL,
  sale_region VARCHAR(6) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (ref, item_index)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

ALTER TABLE rm_holding ADD COLUMN opened INT NOT NULL DEFAULT 0;

-- Tells whether a partner has ever recorded a receipt.
ALTER TABLE rm_shipment ADD KEY rm_shipment_arrival (addressee, arrived_at);

-- The sales stay in sight, at noon of their day, until the read model has been built again with shipments, sellers and openings.
INSERT INTO rm_flow (quarter_hour, ref, source, target, place, product_id, items)
SELECT epoch_day * 96 + 48, ref, custodian, 'sold', place, product_id, items FROM rm_sale;
DROP TABLE rm_sale;

INSERT INTO read_model_rebuild (version) SELECT 13 FROM rm_event LIMIT 1;
