package com.jitrace.app.passport.writing;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Lets the writers of a product's passports take turns. */
@Dependent
class PassportLockQueries {

    private final Session session;

    @Inject
    PassportLockQueries(Session session) {
        this.session = session;
    }

    /** Before anything is read, so that each version builds on the one before. */
    List<ProductId> lockProducts(List<PassportService.Located> located) {
        return Sql.of(
                        "SELECT id FROM product WHERE id IN (?) ORDER BY id FOR UPDATE",
                        located.stream()
                                .map(one -> one.subject().productId())
                                .distinct()
                                .toList())
                .ids(session, ProductId::new);
    }
}
