-- An alert about an opened item gets the kind REFILL, also in its events, notifications and undelivered webhook messages.
UPDATE alert SET kind = 'REFILL', subject = CONCAT(ref, '/', item_index)
WHERE kind = 'CHECKS_AFTER_SALE' AND subject LIKE '% opened';

UPDATE domain_event SET data = REPLACE(data, '"kind":"CHECKS_AFTER_SALE"', '"kind":"REFILL"')
WHERE type = 'alert.raised'
  AND SUBSTRING_INDEX(event_key, ' ', 1) IN (SELECT CONCAT(id, '') FROM alert WHERE kind = 'REFILL');

UPDATE notice SET argument = CONCAT('REFILL', SUBSTRING(argument, CHAR_LENGTH('CHECKS_AFTER_SALE') + 1))
WHERE kind IN ('alert.raised', 'alert.daily') AND argument LIKE 'CHECKS_AFTER_SALE %'
  AND link IN (SELECT CONCAT('/console/case.xhtml?id=', id) FROM alert WHERE kind = 'REFILL');

-- The log of delivered messages keeps what their receivers got.
UPDATE webhook_message SET body = REPLACE(body, '"kind":"CHECKS_AFTER_SALE"', '"kind":"REFILL"')
WHERE type = 'alert.raised' AND state <> 'DELIVERED'
  AND SUBSTRING_INDEX(SUBSTRING_INDEX(body, '"alert":', -1), ',', 1) IN (SELECT CONCAT(id, '') FROM alert WHERE kind = 'REFILL');
