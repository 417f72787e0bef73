package com.jitrace.app.goods.context;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Finds the product of an ordered batch, also before the chain has certified it. */
@Dependent
class BatchProductQueries {
    private final Session session;

    @Inject
    BatchProductQueries(Session session) {
        this.session = session;
    }

    Optional<ProductId> productOf(BatchRef ref) {
        return Sql.of("SELECT product_id FROM code_batch WHERE ref = ?", ref).texts(session).stream()
                .map(ProductId::new)
                .findFirst();
    }
}
