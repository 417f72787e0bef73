-- All existing partnerships begin as active, because only the read model knows who was dismissed. This event has those ended.
INSERT INTO domain_event (type, event_key, happened_at, data)
  SELECT 'private.partner.migrated', party_id, UNIX_TIMESTAMP() * 1000, '{}' FROM partner;
