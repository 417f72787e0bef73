package com.jitrace.app.goods.translation;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.PhraseBook;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds translations by the exact wording of their originals, so that a changed text never shows an outdated one. */
@ApplicationScoped
public class BrandPhraseRepository {
    public static final List<String> EXPORTED_TABLES = List.of("brand_phrase");

    private static final QueryCache.Query<PhraseBook> BOOK =
            new QueryCache.Query<>(book -> 4 * book.toString().length(), "brand_phrase");

    private final Databases databases;
    private final QueryCache cache;

    @Inject
    BrandPhraseRepository(Databases databases, QueryCache cache) {
        this.databases = databases;
        this.cache = cache;
    }

    /** Call it outside transactions. */
    public PhraseBook of(OrganisationId brand, List<String> originals) {
        return databases.read(brand, session -> cache.get(session, BOOK, originals, () -> read(session, originals)));
    }

    public static PhraseBook read(Session session, List<String> originals) {
        return new PhraseBook(Sql.of(
                        "SELECT * FROM brand_phrase WHERE original_hash IN (?)",
                        originals.stream().distinct().map(BrandPhrase::hashOf).toList())
                .list(session, BrandPhrase.class)
                .stream()
                .collect(Collectors.groupingBy(
                        phrase -> PhraseBook.key(phrase.original()),
                        Collectors.toMap(BrandPhrase::language, BrandPhrase::translation))));
    }

    /** @param phrases without faults, and each with a translation */
    public static void store(Session session, List<BrandPhrase> phrases) {
        Sql.insert(
                session,
                "INSERT INTO brand_phrase (original_hash, language, original, translation)",
                phrases.stream()
                        .map(one -> List.of(
                                BrandPhrase.hashOf(one.original()), one.language(), one.original(), one.translation()))
                        .toList(),
                " ON DUPLICATE KEY UPDATE translation = VALUES(translation)");
    }
}
