-- answer_due_to: the contact that has yet to be sent the newest answer. It outlasts the closing of the report only until then.
ALTER TABLE problem_report
  ADD COLUMN language VARCHAR(40) CHARACTER SET ascii NOT NULL DEFAULT 'en',
  ADD COLUMN answer_due_to VARCHAR(200) NOT NULL DEFAULT '',
  ADD KEY problem_report_answer_due (answer_due_to);
