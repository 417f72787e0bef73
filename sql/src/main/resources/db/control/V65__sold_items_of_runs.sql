-- An older program would take the items that rm_run.sold_bits marks for stock.
UPDATE organisation_schema SET oldest_program = 65;
