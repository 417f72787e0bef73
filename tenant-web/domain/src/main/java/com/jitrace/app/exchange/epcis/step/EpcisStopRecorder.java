package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.PartHoldRepository;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Holds the goods that a brand's own events report as recalled or stolen. A message cannot recall goods, because that takes two people, but the goods
 * must not be sold meanwhile. Taking the same events again adds nothing.
 */
@ApplicationScoped
class EpcisStopRecorder {

    private static final Map<String, StandardHoldReasons> REASONS =
            Map.of("recalled", StandardHoldReasons.REPORTED_RECALLED, "stolen", StandardHoldReasons.REPORTED_STOLEN);

    private final UnitOfWork unitOfWork;
    private final ProductRepository productRepository;
    private final LotRepository lotRepository;
    private final PartHoldRepository partHoldRepository;
    private final PartHoldService partHoldService;

    @Inject
    EpcisStopRecorder(
            UnitOfWork unitOfWork,
            ProductRepository productRepository,
            LotRepository lotRepository,
            PartHoldRepository partHoldRepository,
            PartHoldService partHoldService) {
        this.unitOfWork = unitOfWork;
        this.productRepository = productRepository;
        this.lotRepository = lotRepository;
        this.partHoldRepository = partHoldRepository;
        this.partHoldService = partHoldService;
    }

    /** Whether the event says nothing but that goods are recalled or stolen. */
    static boolean isReport(EpcisEvent event) {
        return REASONS.containsKey(event.word("disposition"))
                && EpcisActMapping.of(event).isEmpty();
    }

    /** Holds the sender's own items, units and lots that such an event names; false if it names none, or the sender may not hold goods. */
    boolean hold(EpcisEventMapping report) {
        SignedInUser who = unitOfWork.user();
        if (!who.has(Role.BRAND_ADMIN) && !who.has(Role.BRAND_USER)) {
            return false;
        }
        List<PartHold.Target> items = ownItems(report).stretches().stream()
                .map(some -> PartHold.Target.ofItems(some.ref(), some.first(), some.last()))
                .toList();
        return unitOfWork.inTransaction(() -> {
            List<PartHold.Target> named =
                    Stream.concat(items.stream(), ownLots(report.event())).toList();
            Set<PartHold.Target> held = Set.copyOf(partHoldRepository.allInForce());
            List<PartHold.Target> added = named.stream()
                    .distinct()
                    .filter(target -> !held.contains(target))
                    .toList();
            if (!added.isEmpty()) {
                partHoldService.hold(
                        who,
                        added,
                        Objects.requireNonNull(REASONS.get(report.event().word("disposition")))
                                .stored());
            }
            return !named.isEmpty();
        });
    }

    private static ItemSet ownItems(EpcisEventMapping report) {
        DocumentEpcResolver goods = report.context().goods();
        EpcClassifier found =
                new EpcClassifier(goods, AuthorisableAct.OBSERVE, report.event().epcs(EpcisEvent.EPC_FIELDS));
        return ItemSet.of(goods.units.within(found.named).items().stream()
                .filter(item -> item.brand().equals(report.context().self()))
                .map(item -> new ItemNumberRange(item.ref(), item.index(), item.index()))
                .toList());
    }

    private Stream<PartHold.Target> ownLots(EpcisEvent event) {
        return event.epcs(EpcisEvent.CLASS_FIELDS).stream()
                .filter(epc -> !Epc.part(epc, "10").isEmpty())
                .flatMap(epc -> Gtin.read(Epc.part(epc, "01"))
                        .flatMap(productRepository::findByGtin)
                        .flatMap(product -> lotRepository.find(product.id(), Epc.part(epc, "10")))
                        .stream())
                .map(lot -> PartHold.Target.ofLot(lot.id()));
    }
}
