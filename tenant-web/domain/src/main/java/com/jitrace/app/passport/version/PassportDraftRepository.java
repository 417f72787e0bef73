package com.jitrace.app.passport.version;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.sync.document.CanonicalValueJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Changes to passports that are saved and not published. */
@Dependent
public class PassportDraftRepository {

    private final Session session;

    @Inject
    PassportDraftRepository(Session session) {
        this.session = session;
    }

    public Optional<PassportDraft> find(PassportSubject subject) {
        return Sql.of("SELECT * FROM passport_draft WHERE subject = ?", subject.key())
                .first(session, PassportDraft.class);
    }

    public List<PassportDraft> newest(int offset, int rowsMax) {
        return Sql.of("SELECT * FROM passport_draft ORDER BY saved_at DESC, subject LIMIT ? OFFSET ?", rowsMax, offset)
                .list(session, PassportDraft.class);
    }

    /** Replaces the subject's draft; without values it has none. */
    public void store(PassportSubject subject, String pack, Map<String, String> values, long now) {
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
                                CanonicalValueJson.json(values).toString(),
                                now));
        change.execute(session);
    }
}
