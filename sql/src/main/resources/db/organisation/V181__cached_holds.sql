-- Sales and verdicts read the holds from a cache.
INSERT INTO table_version (name) VALUES ('part_hold');
