-- An older program needs the index rm_event_item, and does not tell other nodes of its changes.
UPDATE organisation_schema SET oldest_program = 64;
