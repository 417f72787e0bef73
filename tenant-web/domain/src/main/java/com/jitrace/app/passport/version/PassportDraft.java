package com.jitrace.app.passport.version;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.passport.subject.Granularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.sync.document.StoredValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/**
 * Changes of a passport that only its brand sees. A model, lot or item has at most one.
 *
 * @param subject its key
 * @param changes JSON
 */
public record PassportDraft(
        String subject,
        String product,
        String gtin,
        Granularity granularity,
        String qualifier,
        String pack,
        String changes,
        long savedAt) {
    public static final List<String> EXPORTED_TABLES = List.of("passport_draft");

    /** By field, as they were typed; an empty one removes the published value. */
    public Map<String, String> values() {
        return StoredValues.read(changes);
    }

    public static Optional<PassportDraft> of(Session session, PassportSubject subject) {
        return Sql.of("SELECT * FROM passport_draft WHERE subject = ?", subject.key())
                .first(session, PassportDraft.class);
    }

    public static List<PassportDraft> newest(Session session, int offset, int rowsMax) {
        return Sql.of("SELECT * FROM passport_draft ORDER BY saved_at DESC, subject LIMIT ? OFFSET ?", rowsMax, offset)
                .list(session, PassportDraft.class);
    }

    /** Replaces the subject's draft; without values it has none. */
    public static void store(
            Session session, PassportSubject subject, String pack, Map<String, String> values, long now) {
        Sql change = values.isEmpty()
                ? Sql.of("DELETE FROM passport_draft WHERE subject = ?", subject.key())
                : Sql.of(
                        "REPLACE INTO passport_draft (subject, product, gtin, granularity, qualifier, pack, changes, saved_at) VALUES (?)",
                        List.of(
                                subject.key(),
                                subject.productName(),
                                subject.identifier().gtin(),
                                subject.granularity().name(),
                                subject.qualifier(),
                                pack,
                                StoredValues.json(values).toString(),
                                now));
        change.execute(session);
    }
}
