-- Sales and shipments read from a cache whether a batch has business steps.
INSERT INTO table_version (name) VALUES ('rm_event:business');
