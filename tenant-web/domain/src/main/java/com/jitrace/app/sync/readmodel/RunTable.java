package com.jitrace.app.sync.readmodel;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table of runs, with the parts of an item's state that it stores. */
public enum RunTable {
    /** In an organisation's database. */
    READ_MODEL(
            "rm_run",
            List.of("status", "custodian", "addressee", "place", "region", "unit", "lot", "sold_region"),
            List.of("last_index", "sold_bits")) {
        @Override
        void add(SimilarRows rows, StoredRun row) {
            ItemState state = row.whole().state();
            rows.add(
                    List.of(
                            row.ref(),
                            state.status(),
                            state.custodian(),
                            state.addressee(),
                            state.place(),
                            state.region(),
                            state.unit(),
                            state.lot(),
                            row.soldRegion()),
                    List.of(row.whole().first(), row.whole().last(), row.soldBits()));
        }

        @Override
        StoredRun row(ResultSet row) throws SQLException {
            ItemState state = new ItemState(
                    row.getString("status"),
                    new ItemState.Custody(
                            row.getString("custodian"), row.getString("addressee"), row.getString("place")),
                    row.getString("region"),
                    row.getString("unit"),
                    row.getString("lot"));
            return new StoredRun(
                    row.getString("ref"), run(row, state), row.getLong("sold_bits"), row.getString("sold_region"));
        }
    },
    /** In the control database: who must hear of the next entry about an item, and in which unit it is. It has no status, so no row is mixed. */
    ROUTING("routed_run", List.of("custodian", "addressee", "unit"), List.of("last_index")) {
        @Override
        void add(SimilarRows rows, StoredRun row) {
            ItemState state = row.whole().state();
            rows.add(
                    List.of(row.ref(), state.custodian(), state.addressee(), state.unit()),
                    List.of(row.whole().first(), row.whole().last()));
        }

        @Override
        StoredRun row(ResultSet row) throws SQLException {
            ItemState state = ItemState.UNTOLD
                    .withCustodian(row.getString("custodian"))
                    .withAddressee(row.getString("addressee"))
                    .withUnit(row.getString("unit"));
            return new StoredRun(row.getString("ref"), run(row, state));
        }
    };

    @SuppressWarnings("ImmutableEnumChecker") // no result depends on them
    final RunStarts hints = new RunStarts();

    final String table;
    final String columns;
    final String replacing;

    /** The lists have the columns beside the key. */
    RunTable(String table, List<String> texts, List<String> numbers) {
        this.table = table;
        this.columns = "ref, " + String.join(", ", texts) + ", first_index, " + String.join(", ", numbers);
        this.replacing = Stream.concat(texts.stream(), numbers.stream())
                .map(column -> column + " = VALUES(" + column + ")")
                .collect(Collectors.joining(", ", " ON DUPLICATE KEY UPDATE ", ""));
    }

    /** Adds the row's values in the order of {@link #columns}. */
    abstract void add(SimilarRows rows, StoredRun row);

    abstract StoredRun row(ResultSet row) throws SQLException;

    private static Run run(ResultSet row, ItemState state) throws SQLException {
        return new Run(row.getInt("first_index"), row.getInt("last_index"), state);
    }
}
