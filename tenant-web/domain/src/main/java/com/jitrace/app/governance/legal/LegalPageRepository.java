package com.jitrace.app.governance.legal;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The texts of the legal pages, by kind and language. */
@Dependent
class LegalPageRepository {

    private final Session session;

    @Inject
    LegalPageRepository(Session session) {
        this.session = session;
    }

    List<LegalText> all() {
        return Sql.of("SELECT kind, language, content, changed_at FROM legal_page ORDER BY kind, language")
                .list(
                        session,
                        row -> new LegalText(
                                LegalPageKind.valueOf(row.getString("kind")),
                                Language.named(row.getString("language")).orElseThrow(),
                                row.getString("content"),
                                row.getLong("changed_at")));
    }

    void storeOrDelete(String content, LegalPageKind kind, Language language, long now) {
        Sql change = content.isEmpty()
                ? Sql.of("DELETE FROM legal_page WHERE kind = ? AND language = ?", kind.name(), language.tag())
                : Sql.of(
                        "REPLACE INTO legal_page (kind, language, content, changed_at) VALUES (?)",
                        List.of(kind.name(), language.tag(), content, now));
        change.execute(session);
    }
}
