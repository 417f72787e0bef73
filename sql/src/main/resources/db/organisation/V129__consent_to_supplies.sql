-- When the maker voided the supply, or 0.
ALTER TABLE supply_link ADD COLUMN voided_at BIGINT NOT NULL DEFAULT 0;

-- In the maker's database. party: the sender's at the customer, so it names both. id: a hash of party and product.
-- approval: the newest request about it, or ''. supplied: whether there is a supply that can be voided.
CREATE TABLE supply_consent (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  state VARCHAR(12) CHARACTER SET ascii NOT NULL,
  approval VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  supplied BOOLEAN NOT NULL DEFAULT FALSE,
  changed_at BIGINT NOT NULL,
  recalled_at BIGINT NOT NULL DEFAULT 0,
  KEY supply_consent_state (state)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- What was supplied before goes on until the maker confirms or ends it.
INSERT INTO supply_consent (id, party, product_id, state, supplied, changed_at)
SELECT LEFT(SHA2(CONCAT(s.party, s.product_id), 256), 32), s.party, s.product_id, 'UNCONFIRMED', TRUE, UNIX_TIMESTAMP() * 1000
FROM (SELECT DISTINCT l.party, b.product_id FROM supply_link l JOIN code_batch b ON b.ref = l.ref) s;
