package com.jitrace.app.supply.recall;

import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Names the products of a recall for people. Its subject lacks them, because programs read that. */
@ApplicationScoped
public class RecalledProductNames {

    private static final Set<String> KINDS = Set.of("recall", "recall.lift");

    private final UnitOfWork unitOfWork;
    private final RecallQueries recallQueries;

    @Inject
    RecalledProductNames(UnitOfWork unitOfWork, RecallQueries recallQueries) {
        this.unitOfWork = unitOfWork;
        this.recallQueries = recallQueries;
    }

    /** Sorted; none if the request is not about a recall. */
    public List<String> read(ApprovalRequest request) {
        return KINDS.contains(request.kind())
                ? unitOfWork.inTransaction(() -> recallQueries.names(
                        RecallApprovalHandler.scopes(request.content()).toList()))
                : List.of();
    }
}
