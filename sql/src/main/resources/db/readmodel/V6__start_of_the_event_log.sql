-- Blocks that were projected before the event log existed are not published. In an emptied read model this changes nothing.
UPDATE event_counter SET reached = GREATEST(reached, (SELECT height FROM rm_cursor)) WHERE id = 2;
