-- The web node that has the lease, so that the lease ends when that node's heartbeat stops.
ALTER TABLE route ADD COLUMN lease_holder CHAR(32) CHARACTER SET ascii NULL;
ALTER TABLE webhook ADD COLUMN lease_holder CHAR(32) CHARACTER SET ascii NULL;
