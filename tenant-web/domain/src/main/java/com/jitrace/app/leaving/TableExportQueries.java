package com.jitrace.app.leaving;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Writes an organisation's tables as JSON Lines, each in many short transactions. */
@Dependent
class TableExportQueries {
    private static final Set<String> COLUMNS_LEFT_OUT = Set.of(
            "wrapped_key",
            "browser_hash",
            "signed_batch",
            "commit_key",
            "sealed_content",
            "sealed_upload",
            "sealed_preview",
            "source_hash",
            "second_source_hash",
            "source_hashes");
    private static final int PAGE_ROWS_MAX = 1_000;

    private final Session session;
    private final Databases databases;

    @Inject
    TableExportQueries(Session session, Databases databases) {
        this.session = session;
        this.databases = databases;
    }

    void write(OrganisationId organisation, ExportZip zip, String table) throws IOException {
        zip.file("tables/" + table + ".jsonl");
        List<String> key = databases.inTransaction(
                organisation,
                () -> Sql.of("SHOW KEYS FROM " + table + " WHERE Key_name = 'PRIMARY'")
                        .list(session, row -> row.getString("Column_name")));
        // runs share rows, but each gets one line
        ItemRun.Joiner runs = new ItemRun.Joiner(run -> zip.line(line(run)));
        Optional<Sql> rest = Optional.of(Sql.of("TRUE"));
        while (rest.isPresent()) {
            // the read model follows the packings of strangers too; their runs have no status
            Sql page = Sql.of(
                    "SELECT * FROM " + table + " WHERE ? ORDER BY " + String.join(", ", key) + " LIMIT ?",
                    rest.get().andIf(table.equals(ItemRun.TABLE), "status <> ''"),
                    PAGE_ROWS_MAX);
            // a plain read loses no race, so it is not repeated
            rest = databases.inTransaction(
                    organisation,
                    () -> page.stream(session, row -> {
                        if (table.equals(ItemRun.TABLE)) {
                            ItemRunRepository.runsOf(row).forEach(runs::add);
                        } else {
                            zip.line(json(row));
                        }
                        return behind(row, key);
                    }));
            zip.alive();
        }
        runs.finish();
    }

    /** Writes the organisation's few rows of the control database. */
    void writeAccounts(OrganisationId organisation, ExportZip zip) throws IOException {
        writeControl(
                organisation,
                zip,
                "organisation",
                "SELECT id, kind, name, domain, prefixes, created_at FROM organisation WHERE id = ?");
        writeControl(organisation, zip, "party", "SELECT id, tenant_id, kind FROM party WHERE organisation_id = ?");
        writeControl(
                organisation,
                zip,
                "account",
                "SELECT id, login, display_name, roles, created_at, disabled_at FROM account WHERE organisation_id = ?");
    }

    private void writeControl(OrganisationId organisation, ExportZip zip, String table, String query)
            throws IOException {
        zip.file("tables/" + table + ".jsonl");
        databases
                .inControlTransaction(() -> Sql.of(query, organisation.value()).list(session, TableExportQueries::json))
                .forEach(zip::line);
    }

    /** Spelled out, because MariaDB uses no index for a comparison of tuples. */
    private static Sql behind(ResultSet row, List<String> key) throws SQLException {
        if (key.isEmpty()) {
            return Sql.of("FALSE");
        }
        String column = key.getFirst();
        Object value = row.getObject(column);
        return Sql.of(
                column + " > ? OR " + column + " = ? AND (?)", value, value, behind(row, key.subList(1, key.size())));
    }

    private static JsonObject line(ItemRun run) {
        JsonObjectBuilder json = JsonFactory.object();
        run.columns().forEach((name, value) -> {
            if (value instanceof Integer number) {
                json.add(name, number);
            } else {
                json.add(name, value.toString());
            }
        });
        return json.build();
    }

    private static JsonObject json(ResultSet row) throws SQLException {
        ResultSetMetaData columns = row.getMetaData();
        JsonObjectBuilder json = JsonFactory.object();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            String name = columns.getColumnLabel(i);
            if (!COLUMNS_LEFT_OUT.contains(name)) {
                switch (row.getObject(i)) {
                    case null -> json.addNull(name);
                    case Number number -> json.add(name, new BigDecimal(number.toString()));
                    case Boolean truth -> json.add(name, truth);
                    case byte[] bytes -> json.add(name, Base64.getEncoder().encodeToString(bytes));
                    default -> json.add(name, row.getString(i));
                }
            }
        }
        return json.build();
    }
}
