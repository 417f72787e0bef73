package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.table.ColumnChoices;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The choices of columns for recorded files, in the open database of their organisation. */
@Dependent
public class ColumnChoiceRepository {

    private final Session session;

    @Inject
    ColumnChoiceRepository(Session session) {
        this.session = session;
    }

    ColumnChoices find(String layout) {
        return Sql.of("SELECT columns_chosen FROM file_layout WHERE layout = ?", layout).texts(session).stream()
                .findFirst()
                .map(ColumnChoices::parse)
                .orElse(ColumnChoices.NONE);
    }

    Optional<String> findCharset(String layout) {
        return Sql.of("SELECT charset_name FROM file_layout WHERE layout = ? AND charset_name <> ''", layout)
                .texts(session)
                .stream()
                .findFirst();
    }

    void storeCharset(String layout, String charset, long now) {
        Sql.of(
                        "INSERT INTO file_layout (layout, columns_chosen, charset_name, used_at) VALUES (?)"
                                + " ON DUPLICATE KEY UPDATE charset_name = VALUES(charset_name), used_at = VALUES(used_at)",
                        List.of(layout, "", charset, now))
                .execute(session);
    }

    void store(String layout, ColumnChoices choices, long now) {
        Sql.of(
                        "INSERT INTO file_layout (layout, columns_chosen, used_at) VALUES (?)"
                                + " ON DUPLICATE KEY UPDATE columns_chosen = VALUES(columns_chosen), used_at = VALUES(used_at)",
                        List.of(layout, choices.text(), now))
                .execute(session);
    }
}
