-- A rule that names a product stops applying when the product is renamed. This event makes such rules name GTINs.
INSERT INTO domain_event (type, event_key, happened_at, data)
  SELECT DISTINCT 'private.rules.name-products', 'once', UNIX_TIMESTAMP() * 1000, '{}' FROM rule_set WHERE content LIKE '%"item.name"%';
