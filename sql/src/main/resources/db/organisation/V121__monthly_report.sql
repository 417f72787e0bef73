-- Days are UTC. On a month's first and last day, so many of the checks were in the month beside it in the brand's time zone.
ALTER TABLE item_check_day ADD COLUMN in_other_month INT NOT NULL DEFAULT 0;

-- The months, like 2027-01, whose report needs no more mail.
CREATE TABLE mailed_month (
  iso_month CHAR(7) CHARACTER SET ascii NOT NULL PRIMARY KEY
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
