package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** What this package reads from the tables of others. */
@Dependent
class OwnerMessageQueries {

    private final OwnerContactRepository ownerContactRepository;

    @Inject
    OwnerMessageQueries(OwnerContactRepository ownerContactRepository) {
        this.ownerContactRepository = ownerContactRepository;
    }

    List<OwnerMessageRepository.Target> newsAudience(Optional<String> draftProduct, String product, String language) {
        return ownerContactRepository.audience(Sql.of("news")
                .andIf(
                        draftProduct.isPresent(),
                        "ref IN (SELECT b.ref FROM rm_batch b WHERE b.product_id = ?)",
                        product)
                .andIf(!language.isEmpty(), "language = ?", language));
    }
}
