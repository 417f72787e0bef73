-- Each check of an item asks for its brand's day, so the time zone is cached until it changes.
INSERT INTO table_version (name) VALUES ('console_zone');
