ALTER TABLE print_order ADD KEY print_order_approval (approval_id);
