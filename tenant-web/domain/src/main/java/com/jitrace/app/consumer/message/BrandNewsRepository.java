package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The news that a brand has sent to owners. */
@Dependent
class BrandNewsRepository {
    private static final int LISTED_MAX = 20;

    private final Session session;

    @Inject
    BrandNewsRepository(Session session) {
        this.session = session;
    }

    List<OwnerNewsletter> newest(Sql condition) {
        return Sql.of(
                        "SELECT id, title, words, recipients, sent_at FROM brand_news WHERE ? ORDER BY sent_at DESC LIMIT ?",
                        condition,
                        LISTED_MAX)
                .list(
                        session,
                        row -> new OwnerNewsletter(
                                row.getString("id"),
                                row.getString("title"),
                                row.getString("words"),
                                row.getInt("recipients"),
                                row.getLong("sent_at")));
    }

    Optional<OwnerNewsletter> find(String id) {
        return newest(Sql.of("id = ?", id)).stream().findFirst();
    }

    List<OwnerNewsletter> newest() {
        return newest(Sql.of("TRUE"));
    }

    List<List<String>> lockSentSince(long since) {
        return Sql.of("SELECT product_id, language, title, words FROM brand_news WHERE sent_at > ? FOR UPDATE", since)
                .list(
                        session,
                        row -> List.of(
                                row.getString("product_id"),
                                row.getString("language"),
                                row.getString("title"),
                                row.getString("words")));
    }

    void insert(String id, List<String> content, List<OwnerMessageRepository.Target> audience, long now) {
        Sql.of(
                        "INSERT INTO brand_news (id, product_id, language, title, words, recipients, sent_at) VALUES (?, ?, ?, ?)",
                        id,
                        content,
                        audience.stream()
                                .map(OwnerMessageRepository.Target::recipient)
                                .distinct()
                                .count(),
                        now)
                .execute(session);
    }
}
