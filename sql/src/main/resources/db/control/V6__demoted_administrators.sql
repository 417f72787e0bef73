-- In a brand the role alone makes an administrator. A brand without any keeps its former ones: no one else could lead it.
-- DISTINCT lets MySQL read the table that it changes.
UPDATE account a
  JOIN (SELECT DISTINCT organisation_id FROM account WHERE roles LIKE '%BRAND_ADMIN%' AND disabled_at = 0) led
    ON led.organisation_id = a.organisation_id
  SET a.administrator = 0
  WHERE a.roles NOT LIKE '%BRAND_ADMIN%';
