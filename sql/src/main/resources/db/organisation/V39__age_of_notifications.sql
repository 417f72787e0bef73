ALTER TABLE notice ADD KEY notice_age (told_at);
