-- The sums change often, but their writers take turns anyway.
INSERT INTO table_version (name) VALUES ('check_day'), ('delivery_confirmation'), ('rm_holding'), ('rm_sale');
