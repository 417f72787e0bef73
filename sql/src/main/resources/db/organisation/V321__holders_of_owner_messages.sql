-- The web node that is sending the message, so that another one sends it when that node's heartbeat stops.
ALTER TABLE owner_message ADD COLUMN lease_holder CHAR(32) CHARACTER SET ascii NULL, ADD KEY owner_message_lease (lease_holder);
