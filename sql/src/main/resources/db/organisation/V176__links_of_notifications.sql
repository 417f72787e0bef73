-- These three pages no longer answer at their former addresses.
UPDATE notice
SET link = REPLACE(REPLACE(REPLACE(link,
  '/console/approvals.xhtml', '/console/tasks.xhtml'),
  '/console/tiers.xhtml', '/console/partners.xhtml'),
  '/console/catalogue.xhtml', '/console/products.xhtml')
WHERE SUBSTRING_INDEX(SUBSTRING_INDEX(link, '#', 1), '?', 1)
  IN ('/console/approvals.xhtml', '/console/tiers.xhtml', '/console/catalogue.xhtml');
