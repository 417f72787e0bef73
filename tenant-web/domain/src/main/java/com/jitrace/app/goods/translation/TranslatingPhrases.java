package com.jitrace.app.goods.translation;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lists and changes the signed-in brand's translations. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class TranslatingPhrases {
    private final UnitOfWork unitOfWork;

    @Inject
    TranslatingPhrases(UnitOfWork unitOfWork) {
        this.unitOfWork = unitOfWork;
    }

    public ListRows<BrandPhrase> page(ListQuery query) {
        SqlList list = new SqlList(
                        "original_hash, language",
                        Sql.of("brand_phrase WHERE ?", SqlList.containing(query.text(), "original, translation")),
                        "LEFT(original, 100), original_hash, language")
                .sortable("original", "LEFT(original, 100)")
                .sortable("language", "language")
                .sortable("translation", "LEFT(translation, 100)");
        return unitOfWork.inOwnDatabase(session -> list.read(
                session, query, rest -> Sql.of("SELECT * FROM ?", rest).list(session, BrandPhrase.class)));
    }

    /** One page of them, by their originals. */
    public List<BrandPhrase> from(int offset) {
        return unitOfWork.inOwnDatabase(session -> Sql.of(
                        "SELECT * FROM brand_phrase ORDER BY LEFT(original, 100), original_hash, language LIMIT ? OFFSET ?",
                        ListPage.ROWS_MAX,
                        offset)
                .list(session, BrandPhrase.class));
    }

    /** Returns why nothing was stored. */
    public List<FieldFault> keep(BrandPhrase phrase) {
        if (!phrase.faults().isEmpty()) {
            return phrase.faults();
        } else if (phrase.translation().isEmpty()) {
            remove(phrase.id());
            return List.of();
        }
        return unitOfWork.inOwnDatabase(session -> {
            BrandPhraseRepository.store(session, List.of(phrase));
            return List.of();
        });
    }

    public void remove(String id) {
        unitOfWork.inOwnDatabase(session -> {
            Sql.of(
                            "DELETE FROM brand_phrase WHERE original_hash = LEFT(?, 64) AND language = SUBSTRING(?, 65)",
                            Sql.ascii(id),
                            Sql.ascii(id))
                    .execute(session);
            return true;
        });
    }
}
