-- Sellers are notified of later recalls only. Their list of sold items has the earlier ones too.
REPLACE INTO event_cursor (subscriber, number)
  SELECT 'recalled-sales', MAX(number) FROM domain_event HAVING MAX(number) IS NOT NULL;
