-- The web node that is sending the letter, so that another one sends it when that node's heartbeat stops.
ALTER TABLE queued_mail ADD COLUMN lease_holder CHAR(32) CHARACTER SET ascii NULL, ADD KEY queued_mail_lease (lease_holder);
