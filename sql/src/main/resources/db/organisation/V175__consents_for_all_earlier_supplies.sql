-- A web node that knew no consents may have supplied goods after supply_consent was filled. Those supplies go on too.
INSERT INTO supply_consent (id, party, product_id, state, supplied, changed_at)
SELECT LEFT(SHA2(CONCAT(s.party, s.product_id), 256), 32), s.party, s.product_id, 'UNCONFIRMED', TRUE, UNIX_TIMESTAMP() * 1000
FROM (SELECT DISTINCT l.party, b.product_id FROM supply_link l JOIN code_batch b ON b.ref = l.ref WHERE l.voided_at = 0) s
WHERE NOT EXISTS (SELECT 1 FROM supply_consent c WHERE c.party = s.party AND c.product_id = s.product_id);
