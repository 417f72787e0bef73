package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Lists the batches in the open database. */
@Dependent
class CodeBatchQueries {

    record BatchSize(String ref, int count) {}

    private final Session session;

    @Inject
    CodeBatchQueries(Session session) {
        this.session = session;
    }

    List<BatchSize> issuedNewestFirst() {
        return Sql.of(
                        "SELECT ref, count FROM code_batch WHERE state = ? ORDER BY ordered_at DESC, ref",
                        CodeBatch.State.SENT.name())
                .list(session, BatchSize.class);
    }
}
