package com.jitrace.app.insight.industry;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code pack_finding} in the open database. */
@Dependent
class PackFindingRepository {

    private final Session session;

    @Inject
    PackFindingRepository(Session session) {
        this.session = session;
    }

    void add(ItemJourneyStep step, PackFinding finding, String goods, int items) {
        Sql.insert(
                session,
                "INSERT INTO pack_finding (leaf_index, pack, code, severity, text_en, text_zh, goods, items, author, found_at)",
                List.of(List.of(
                        step.leafIndex(),
                        finding.pack(),
                        finding.code(),
                        finding.severity().name(),
                        finding.text().english(),
                        finding.text().chinese(),
                        goods,
                        items,
                        step.author(),
                        step.blockTime())),
                " ON DUPLICATE KEY UPDATE items = items + VALUES(items)");
    }
}
