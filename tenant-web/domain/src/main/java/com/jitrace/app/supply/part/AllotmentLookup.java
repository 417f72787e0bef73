package com.jitrace.app.supply.part;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** The allotments of suppliers and the codes that they have drawn, in a transaction on the manufacturer's database. */
@ApplicationScoped
public class AllotmentLookup {
    private final QuotaReservation reserving;

    private final ReadModelQueries readModelQueries;
    private final SupplierAuthorisationChecker supplierAuthorisationChecker;
    private final ProductRepository productRepository;
    private final CodeBatchRepository codeBatchRepository;
    private final PartnershipRepository partnershipRepository;
    private final PartAllotmentRepository partAllotmentRepository;
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    AllotmentLookup(
            QuotaReservation reserving,
            ReadModelQueries readModelQueries,
            SupplierAuthorisationChecker supplierAuthorisationChecker,
            ProductRepository productRepository,
            CodeBatchRepository codeBatchRepository,
            PartnershipRepository partnershipRepository,
            PartAllotmentRepository partAllotmentRepository,
            SupplierCodeBatchRepository supplierCodeBatchRepository,
            OutboxRepository outboxRepository) {
        this.reserving = reserving;

        this.readModelQueries = readModelQueries;
        this.supplierAuthorisationChecker = supplierAuthorisationChecker;
        this.productRepository = productRepository;
        this.codeBatchRepository = codeBatchRepository;
        this.partnershipRepository = partnershipRepository;
        this.partAllotmentRepository = partAllotmentRepository;
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
        this.outboxRepository = outboxRepository;
    }

    /** Whether a specification that this supplier may read has the file. */
    boolean sharesFile(PartyId party, ProductId product, String hash) {
        return partAllotmentRepository.ofParty(party).stream()
                .filter(allotment -> allotment.productId().equals(product))
                .flatMap(allotment -> supplierAuthorisationChecker.readableVersions(allotment).stream())
                .flatMap(version -> version.specification().attachments().stream())
                .anyMatch(file -> file.sha256().equals(hash));
    }

    /** Codes drawn from the allotment, without orders that were given up or refused by the chain. */
    long drawn(CodeAllotment allotment) {
        return reserving.held(supplierCodeBatchRepository.draws(allotment).stream()
                .map(SupplierCodeBatch::ref)
                .toList());
    }

    /** How many codes can still be drawn. */
    public long left(CodeAllotment allotment) {
        return Math.max(0, allotment.granted() - drawn(allotment));
    }

    /** Keeps other transactions from drawing or allotting codes until this one ends; it must be the transaction's first read. */
    public void lock() {
        reserving.alone();
    }

    CodeAllotmentService.Row row(CodeAllotment allotment) {
        return new CodeAllotmentService.Row(
                allotment.partyId(),
                partnershipRepository.nameOf(allotment.partyId()).orElse(""),
                allotment.productId(),
                productRepository.find(allotment.productId()).map(Product::name).orElse(""),
                allotment.granted(),
                drawn(allotment),
                allotment.sources(),
                allotment.hasMarks());
    }

    SupplierPartNumberService.Drawn batch(Party party, CodeAllotment allotment, SupplierCodeBatch draw) {
        Optional<CodeBatch> batch = codeBatchRepository.find(draw.ref());
        return new SupplierPartNumberService.Drawn(
                party.id(),
                draw.ref(),
                allotment.productId(),
                productRepository.find(allotment.productId()).map(Product::name).orElse(""),
                draw.count(),
                readModelQueries.batch(draw.ref()).isPresent(),
                batch.map(found -> found.state() == CodeBatch.State.GIVEN_UP || isRefused(found))
                        .orElse(true),
                draw.fetched());
    }

    /** By the chain, or by a brand that declined to sign. */
    private boolean isRefused(CodeBatch batch) {
        return outboxRepository
                .find(batch.outboxId())
                .filter(row -> row.state() == OutboxMessage.State.REFUSED)
                .isPresent();
    }

    /** The supplier's allotment for which this GTIN is approved. */
    Optional<CodeAllotment> withSource(PartyId party, String gtin) {
        return partAllotmentRepository.ofParty(party).stream()
                .filter(one -> one.sources().contains(gtin))
                .findFirst();
    }
}
