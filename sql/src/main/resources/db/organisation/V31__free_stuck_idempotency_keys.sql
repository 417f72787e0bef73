-- Keys that a crash left reserved and without an answer come free, so that their requests can be repeated.
DELETE FROM idempotency WHERE status = 0;
