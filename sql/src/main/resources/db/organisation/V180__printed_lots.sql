-- Items may have been released without the lot on their labels. This event gives it to them.
INSERT INTO domain_event (type, event_key, happened_at, data)
  SELECT 'private.print-order.migrated', id, UNIX_TIMESTAMP() * 1000, '{}' FROM print_order WHERE lot <> '';
