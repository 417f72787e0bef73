-- lane is that of the mail queue, and empty for a push message. letter_id names the letter of a message in the state QUEUED.
ALTER TABLE owner_message
  ADD COLUMN lane VARCHAR(12) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN letter_id CHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD KEY owner_message_lane (state, lane, due_at);

UPDATE owner_message m JOIN owner_contact c ON c.id = m.contact_id
  SET m.lane = CASE WHEN m.kind IN ('RECALL', 'RESTORE') THEN 'RECALL' WHEN m.kind = 'NEWS' THEN 'NEWS' ELSE 'NOTIFICATION' END
  WHERE m.state = 'WAITING' AND c.medium = 'MAIL';
