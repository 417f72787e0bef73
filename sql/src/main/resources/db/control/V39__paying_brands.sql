-- The brand that first asked for a partner; NULL for brands and operators, which pay for themselves.
ALTER TABLE organisation ADD COLUMN paying_brand CHAR(32) CHARACTER SET ascii NULL;

UPDATE organisation o SET paying_brand = COALESCE(
  (SELECT r.brand_id FROM partner_request r WHERE r.partner_id = o.id ORDER BY r.created_at, r.id LIMIT 1),
  (SELECT MIN(p.tenant_id) FROM party p WHERE p.organisation_id = o.id))
WHERE o.kind = 'PARTNER';
