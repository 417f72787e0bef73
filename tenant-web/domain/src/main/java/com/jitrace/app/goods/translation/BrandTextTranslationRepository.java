package com.jitrace.app.goods.translation;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.BrandTranslations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds translations by the exact wording of their originals, so that a changed text never shows an outdated one. */
@ApplicationScoped
public class BrandTextTranslationRepository {

    private static final QueryCache.Query<BrandTranslations> BOOK =
            new QueryCache.Query<>(book -> 4 * book.toString().length(), "brand_phrase");

    private final QueryCache cache;
    private final Session session;

    @Inject
    BrandTextTranslationRepository(QueryCache cache, Session session) {
        this.cache = cache;
        this.session = session;
    }

    /** Like {@link #read}, through the cache. */
    public BrandTranslations cached(List<String> originals) {
        return cache.get(BOOK, originals, () -> read(originals));
    }

    public BrandTranslations read(List<String> originals) {
        return new BrandTranslations(Sql.of(
                        "SELECT * FROM brand_phrase WHERE original_hash IN (?)",
                        originals.stream()
                                .distinct()
                                .map(TranslatedBrandText::hashOf)
                                .toList())
                .list(session, TranslatedBrandText.class)
                .stream()
                .collect(Collectors.groupingBy(
                        phrase -> BrandTranslations.key(phrase.original()),
                        Collectors.toMap(TranslatedBrandText::language, TranslatedBrandText::translation))));
    }

    /** @param phrases without faults, and each with a translation */
    public void store(List<TranslatedBrandText> phrases) {
        Sql.insert(
                session,
                "INSERT INTO brand_phrase (original_hash, language, original, translation)",
                phrases.stream()
                        .map(one -> List.of(
                                TranslatedBrandText.hashOf(one.original()),
                                one.language(),
                                one.original(),
                                one.translation()))
                        .toList(),
                " ON DUPLICATE KEY UPDATE translation = VALUES(translation)");
    }

    ListRows<TranslatedBrandText> page(ListQuery query) {
        SqlList list = new SqlList(
                        "original_hash, language",
                        Sql.of("brand_phrase WHERE ?", SqlList.containing(query.text(), "original, translation")),
                        "LEFT(original, 100), original_hash, language")
                .sortable("original", "LEFT(original, 100)")
                .sortable("language", "language")
                .sortable("translation", "LEFT(translation, 100)");
        return list.read(
                session, query, rest -> Sql.of("SELECT * FROM ?", rest).list(session, TranslatedBrandText.class));
    }

    void delete(String id) {
        Sql.of(
                        "DELETE FROM brand_phrase WHERE original_hash = LEFT(?, 64) AND language = SUBSTRING(?, 65)",
                        Sql.ascii(id),
                        Sql.ascii(id))
                .execute(session);
    }
}
