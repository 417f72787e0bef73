package com.jitrace.app.sync.readmodel;

import java.util.List;

/** A table of runs, with the parts of an item's state that it stores. */
public enum ItemRunTable {
    /** In an organisation's database. */
    READ_MODEL(
            "rm_run",
            List.of("status", "custodian", "addressee", "place", "region", "unit", "lot", "sold_region"),
            List.of("last_index", "sold_bits")),

    /** In the control database: who must hear of the next entry about an item, and in which unit it is. It has no status, so no row is mixed. */
    ROUTING("routed_run", List.of("custodian", "addressee", "unit"), List.of("last_index"));

    @SuppressWarnings("ImmutableEnumChecker") // no result depends on them
    final ItemRunStartHints hints = new ItemRunStartHints();

    final String table;
    final String columns;

    /** The lists have the columns beside the key. */
    ItemRunTable(String table, List<String> texts, List<String> numbers) {
        this.table = table;
        this.columns = "ref, " + String.join(", ", texts) + ", first_index, " + String.join(", ", numbers);
    }
}
