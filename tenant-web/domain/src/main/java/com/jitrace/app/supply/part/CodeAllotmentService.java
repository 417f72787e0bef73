package com.jitrace.app.supply.part;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets a manufacturer set how many codes of a part number a supplier may draw. The supplier must have an authorisation to commission them. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class CodeAllotmentService {
    /** Most codes in one allotment. */
    public static final long CODES_MAX = 100_000_000;

    private static final int SOURCES_MAX = 100;

    public sealed interface Outcome permits Granted, NotGranted {}

    /** @param drawn codes drawn so far, which count against the allotment */
    public record Granted(long granted, long drawn) implements Outcome {}

    /** @param code key of the text that says what to do */
    public record NotGranted(String code, String argument) implements Outcome {}

    /** An allotment for the manufacturer's list. */
    public record Row(
            PartyId party,
            String supplier,
            ProductId product,
            String part,
            long granted,
            long drawn,
            List<String> sources,
            boolean marks) {}

    private final UnitOfWork unitOfWork;
    private final EventPublisher eventPublisher;
    private final AllotmentLookup allotmentLookup;
    private final SupplierAuthorisationChecker supplierAuthorisationChecker;

    private final ProductCatalogue productCatalogue;
    private final PartnershipRepository partnershipRepository;
    private final PartAllotmentRepository partAllotmentRepository;
    private final PartRepository partRepository;

    @Inject
    CodeAllotmentService(
            UnitOfWork unitOfWork,
            EventPublisher eventPublisher,
            AllotmentLookup allotmentLookup,
            SupplierAuthorisationChecker supplierAuthorisationChecker,
            ProductCatalogue productCatalogue,
            PartnershipRepository partnershipRepository,
            PartAllotmentRepository partAllotmentRepository,
            PartRepository partRepository) {
        this.productCatalogue = productCatalogue;
        this.unitOfWork = unitOfWork;
        this.eventPublisher = eventPublisher;
        this.allotmentLookup = allotmentLookup;
        this.supplierAuthorisationChecker = supplierAuthorisationChecker;

        this.partnershipRepository = partnershipRepository;
        this.partAllotmentRepository = partAllotmentRepository;
        this.partRepository = partRepository;
    }

    /** Sets how many codes the supplier may draw in total; fewer than it has drawn already are refused. */
    public Outcome grant(PartyId party, ProductId product, long codes) {
        return grant(party, product, codes, Optional.empty(), Optional.empty());
    }

    /**
     * What is empty stays as it is.
     *
     * @param sources typed GTINs, which replace {@link CodeAllotment#sources}
     * @param marks see {@link CodeAllotment#hasMarks}
     */
    public Outcome grant(
            PartyId party, ProductId product, long codes, Optional<List<String>> sources, Optional<Boolean> marks) {
        if (codes < 0 || codes > CODES_MAX) {
            return new NotGranted("part.allot-count", String.format("%,d", CODES_MAX));
        }
        SignedInUser who = unitOfWork.user();
        if (sources.orElse(List.of()).size() > SOURCES_MAX) {
            return new NotGranted("supply.too-many-sources", String.valueOf(SOURCES_MAX));
        }
        for (String typed : sources.orElse(List.of())) {
            if (Gtin.read(typed).isEmpty()
                    || productCatalogue.withGtin(who.organisation(), typed).isPresent()) {
                return new NotGranted("supply.no-source", typed);
            }
        }
        Optional<List<String>> gtins = sources.map(all -> all.stream()
                .map(typed -> Gtin.read(typed).orElseThrow().value())
                .distinct()
                .toList());
        return unitOfWork.inTransaction(() -> {
            allotmentLookup.lock();
            Outcome outcome = grant(who, new Wish(party, product, codes, gtins, marks));
            if (outcome instanceof Granted granted && granted.granted() > granted.drawn()) {
                eventPublisher.publish(
                        new CodesGrantedEvent(unitOfWork.newId(), party.value(), product.value(), codes));
            }
            return outcome;
        });
    }

    private record Wish(
            PartyId party, ProductId product, long codes, Optional<List<String>> sources, Optional<Boolean> marks) {}

    private Outcome grant(SignedInUser who, Wish wish) {
        Optional<PartNumber> number = partRepository.number(wish.product());
        if (number.isEmpty()
                || !partnershipRepository.ids().contains(wish.party().value())) {
            return new NotGranted("part.unknown", "");
        }
        if (number.get().tracing() == TracingMode.NONE) {
            return new NotGranted("part.not-traced", "");
        }
        if (wish.codes() > 0 && !supplierAuthorisationChecker.covers(wish.party(), wish.product())) {
            return new NotGranted("part.not-authorised", "");
        }
        CodeAllotment allotment = partAllotmentRepository
                .find(wish.party(), wish.product())
                .orElseGet(() -> new CodeAllotment(unitOfWork.newId(), wish.party(), wish.product()));
        long drawn = allotmentLookup.drawn(allotment);
        if (wish.codes() < drawn) {
            return new NotGranted("part.allot-drawn", String.format("%,d", drawn));
        }
        for (String gtin : wish.sources().orElse(List.of())) {
            if (allotmentLookup
                    .withSource(wish.party(), gtin)
                    .filter(other -> !other.id().equals(allotment.id()))
                    .isPresent()) {
                return new NotGranted("supply.source-twice", gtin);
            }
        }
        wish.sources().ifPresent(allotment::approve);
        wish.marks().ifPresent(allotment::setMarks);
        allotment.grant(wish.codes(), who.accountId(), unitOfWork.now());
        partAllotmentRepository.insert(allotment);
        return new Granted(wish.codes(), drawn);
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<Row> all() {
        return unitOfWork.inTransaction(() -> partAllotmentRepository.all().stream()
                .map(allotment -> allotmentLookup.row(allotment))
                .toList());
    }
}
