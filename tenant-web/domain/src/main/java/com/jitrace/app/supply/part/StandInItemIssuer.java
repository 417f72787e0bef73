package com.jitrace.app.supply.part;

import com.jitrace.app.goods.adoption.SupplierLabelAdopter;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Issues and cancels the unprinted items that stand in, in a manufacturer's records, for supplied items of another brand. */
@ApplicationScoped
public class StandInItemIssuer {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ApprovedSourceChecker approvedSourceChecker;
    private final AllotmentLookup allotmentLookup;
    private final SupplierLabelAdopter supplierLabelAdopter;

    private final Outbox outbox;
    private final ProductRepository productRepository;
    private final CodeBatchRepository codeBatchRepository;
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;
    private final BatchLotAndProductQueries batchLotAndProductQueries;

    @Inject
    StandInItemIssuer(
            UnitOfWork unitOfWork,
            Databases databases,
            ApprovedSourceChecker approvedSourceChecker,
            AllotmentLookup allotmentLookup,
            SupplierLabelAdopter supplierLabelAdopter,
            Outbox outbox,
            ProductRepository productRepository,
            CodeBatchRepository codeBatchRepository,
            SupplierCodeBatchRepository supplierCodeBatchRepository,
            BatchLotAndProductQueries batchLotAndProductQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.approvedSourceChecker = approvedSourceChecker;
        this.allotmentLookup = allotmentLookup;
        this.supplierLabelAdopter = supplierLabelAdopter;

        this.outbox = outbox;
        this.productRepository = productRepository;
        this.codeBatchRepository = codeBatchRepository;
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
    }

    /**
     * Draws all batches or none; repeatable.
     *
     * @param alongside runs once, in the manufacturer's transaction
     */
    public Optional<MovementRefusal> draw(
            Party supplier, List<SupplierLabelAdopter.ForeignLabels> batches, Runnable alongside) {
        Map<String, SignedInUser> issuers = new HashMap<>();
        batches.forEach(one -> approvedSourceChecker
                .issuer(supplier, one.gtin())
                .ifPresent(issuer -> issuers.put(one.gtin(), issuer)));
        supplierLabelAdopter.prepare(supplier.tenant());
        try {
            return databases.inTransaction(supplier.tenant(), () -> {
                allotmentLookup.lock();
                if (supplierCodeBatchRepository
                        .find(batches.getFirst().ref().value())
                        .isEmpty()) {
                    batches.forEach(one -> draw(supplier, one, Optional.ofNullable(issuers.get(one.gtin()))));
                    alongside.run();
                }
                return Optional.empty();
            });
        } catch (RefusalRollbackException e) {
            return e.refusals().stream().findFirst();
        }
    }

    private void draw(Party supplier, SupplierLabelAdopter.ForeignLabels labels, Optional<SignedInUser> granter) {
        approvedSourceChecker
                .refusal(supplier, labels.gtin(), labels.texts().size())
                .ifPresent(refusal -> {
                    throw new RefusalRollbackException(List.of(refusal));
                });
        SignedInUser issuer = granter.orElseThrow(
                () -> new RefusalRollbackException(List.of(new MovementRefusal("", "supply.grant-again"))));
        CodeAllotment allotment =
                allotmentLookup.withSource(supplier.id(), labels.gtin()).orElseThrow();
        supplierLabelAdopter
                .adopt(issuer, productRepository.find(allotment.productId()).orElseThrow(), supplier.id(), labels)
                .ifPresent(fault -> {
                    throw new RefusalRollbackException(
                            List.of(new MovementRefusal("", fault.why().key())
                                    .withArguments(fault.why().arguments().toArray())));
                });
        supplierCodeBatchRepository.insert(new SupplierCodeBatch(
                        labels.ref(),
                        allotment.id(),
                        labels.texts().size(),
                        unitOfWork.user().accountId(),
                        unitOfWork.now())
                .standingInFor(labels.gtin()));
        supplierCodeBatchRepository.flush();
    }

    /** The rows of the manufacturer's outbox that issue these batches. */
    public List<Long> issues(Party supplier, List<BatchRef> refs) {
        return databases.readOnly(
                supplier.tenant(),
                () -> refs.stream()
                        .map(ref -> codeBatchRepository.find(ref).orElseThrow().outboxId())
                        .toList());
    }

    /** Repeatable; does nothing for a batch that was never issued. */
    public void cancel(Party supplier, BatchRef ref, BitSet standIns) {
        databases.inTransaction(supplier.tenant(), () -> {
            allotmentLookup.lock();
            ItemSet open = ItemSet.of(ref, supplierLabelAdopter.forget(supplier.tenant(), ref, standIns));
            batchLotAndProductQueries
                    .findBatch(ref)
                    .ifPresent(batch -> ItemListJoiner.portions(open.items())
                            .forEach(some -> outbox.addAgain(
                                    supplier.tenant(),
                                    batch.brand(),
                                    new CancelStatement(new EventGoods.Loose(some), EventDetails.none()))));
            return true;
        });
    }
}
