package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Scope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Names the products of a recall for people. Its subject lacks them, because programs read that. */
@ApplicationScoped
public class RecalledProducts {

    private static final Set<String> KINDS = Set.of("recall", "recall.lift");

    private final UnitOfWork unitOfWork;

    @Inject
    RecalledProducts(UnitOfWork unitOfWork) {
        this.unitOfWork = unitOfWork;
    }

    /** Sorted; none if the request is not about a recall. */
    public List<String> read(ApprovalRequest request) {
        return KINDS.contains(request.kind())
                ? unitOfWork.inOwnDatabase(session ->
                        names(session, RecallDecision.scopes(request.content()).toList()))
                : List.of();
    }

    static List<String> names(Session session, List<Scope> scopes) {
        return Catalogue.names(
                session,
                scopes.stream().flatMap(scope -> ids(session, scope)).distinct().toList());
    }

    private static Stream<String> ids(Session session, Scope scope) {
        return switch (scope) {
            case Scope.OfProduct product -> Stream.of(product.product());
            case Scope.OfLot lot ->
                Stream.ofNullable(session.find(CertifiedLot.class, lot.lot())).map(CertifiedLot::productId);
            case Scope.OfBatch batch -> ofBatches(session, Stream.of(batch.batch()));
            case Scope.OfItems some -> ofBatches(session, some.items().stream().map(BatchItems::batch));
            case Scope.OfUnit unit ->
                ofBatches(
                        session,
                        new UnitRepository(session).packings(unit.unit()).stream().map(step -> step.ref()));
        };
    }

    private static Stream<String> ofBatches(Session session, Stream<String> refs) {
        return refs.distinct()
                .flatMap(ref -> Stream.ofNullable(session.find(CertifiedBatch.class, ref)))
                .map(CertifiedBatch::productId);
    }
}
