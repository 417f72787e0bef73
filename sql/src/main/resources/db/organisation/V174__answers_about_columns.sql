-- An answer about a column, '!ACCEPT!3=-1', becomes 'ACCEPT:3'. The answers come last, and no other choice has a '!'.
UPDATE file_layout
SET columns_chosen = CONCAT(
  SUBSTRING_INDEX(columns_chosen, '!', 1),
  REPLACE(REPLACE(REPLACE(SUBSTRING(columns_chosen, LOCATE('!', columns_chosen) + 1), '=-1', ''), ';!', ';'), '!', ':'))
WHERE columns_chosen LIKE '%!%';

UPDATE file_import
SET columns_chosen = CONCAT(
  SUBSTRING_INDEX(columns_chosen, '!', 1),
  REPLACE(REPLACE(REPLACE(SUBSTRING(columns_chosen, LOCATE('!', columns_chosen) + 1), '=-1', ''), ';!', ';'), '!', ':'))
WHERE columns_chosen LIKE '%!%';
