-- Sheets had the values of own fields that are not shown. This event gives their products a version without them.
INSERT INTO domain_event (type, event_key, happened_at, data)
  SELECT DISTINCT 'private.rules.applied', 'migrated', UNIX_TIMESTAMP() * 1000, '{}' FROM product WHERE sheet LIKE '%"x.%';
