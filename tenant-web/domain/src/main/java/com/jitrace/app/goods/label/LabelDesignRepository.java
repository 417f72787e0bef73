package com.jitrace.app.goods.label;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code label_design} in the open database. */
@Dependent
class LabelDesignRepository {

    private final Session session;

    @Inject
    LabelDesignRepository(Session session) {
        this.session = session;
    }

    List<LabelDesignService.Saved> all() {
        return Sql.of("SELECT id, design FROM label_design ORDER BY changed_at DESC, id")
                .list(
                        session,
                        row -> new LabelDesignService.Saved(
                                row.getString("id"), LabelDesign.parse(row.getString("design"))));
    }

    void store(String id, String design, long now) {
        Sql.of(
                        "INSERT INTO label_design (id, design, changed_at) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE design = VALUES(design), changed_at = VALUES(changed_at)",
                        id,
                        design,
                        now)
                .execute(session);
    }

    void delete(String id) {
        Sql.of("DELETE FROM label_design WHERE id = ?", id).execute(session);
    }
}
