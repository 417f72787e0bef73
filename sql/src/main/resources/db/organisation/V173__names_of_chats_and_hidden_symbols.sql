UPDATE webhook SET source = 'NOTIFICATIONS' WHERE chat_format <> '';

-- A design is canonical JSON, so its members are written in exactly this way.
UPDATE label_design
SET design = REPLACE(REPLACE(design, '"hiddenSymbol":"QR_HIDDEN",', ''), '"symbol":"QR_SHORT"', '"symbol":"QR_HIDDEN"')
WHERE design LIKE '%"hiddenSymbol":"QR_HIDDEN",%';

UPDATE print_order
SET design = REPLACE(REPLACE(design, '"hiddenSymbol":"QR_HIDDEN",', ''), '"symbol":"QR_SHORT"', '"symbol":"QR_HIDDEN"')
WHERE design LIKE '%"hiddenSymbol":"QR_HIDDEN",%';
