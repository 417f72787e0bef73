package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.channel.casefacts.PartnerGoodsReportRepository;
import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Raises an alert at the brand whose goods a partner's events call recalled, stolen or damaged. The brand learns the partner, the disposition and
 * the goods, but not the event. Only the brand stops goods, because a partner could otherwise stop those of its rivals.
 */
@ApplicationScoped
class EpcisPartnerReportRecorder {
    private static final Map<String, AlertStrength> STRENGTHS =
            Map.of("recalled", AlertStrength.STRONG, "stolen", AlertStrength.STRONG, "damaged", AlertStrength.MEDIUM);
    private static final List<Integer> QUANTITY = List.of(-1);

    /** @param classes the EPCs of its quantities */
    record ReportedGoods(String eventId, String disposition, List<IssuedItem> items, List<String> classes) {}

    private record Subject(String name, String disposition, AlertFinding.Goods goods) {}

    private final Databases databases;
    private final PartnershipService partnershipService;
    private final ProductRepository productRepository;
    private final LotRepository lotRepository;
    private final PartnerGoodsReportRepository partnerGoodsReportRepository;
    private final AlertRecorder alertRecorder;

    @Inject
    EpcisPartnerReportRecorder(
            Databases databases,
            PartnershipService partnershipService,
            ProductRepository productRepository,
            LotRepository lotRepository,
            PartnerGoodsReportRepository partnerGoodsReportRepository,
            AlertRecorder alertRecorder) {
        this.databases = databases;
        this.partnershipService = partnershipService;
        this.productRepository = productRepository;
        this.lotRepository = lotRepository;
        this.partnerGoodsReportRepository = partnerGoodsReportRepository;
        this.alertRecorder = alertRecorder;
    }

    /** Empty for any other disposition. Call it before the event's own step changes the contents of its units. */
    static Optional<ReportedGoods> read(String eventId, EpcisEventMapping mapping) {
        EpcisEvent event = mapping.event();
        if (!STRENGTHS.containsKey(event.word("disposition"))) {
            return Optional.empty();
        }
        DocumentEpcResolver goods = mapping.context().goods();
        EpcClassifier found = new EpcClassifier(goods, AuthorisableAct.OBSERVE, event.epcs(EpcisEvent.EPC_FIELDS));
        return Optional.of(new ReportedGoods(
                eventId,
                event.word("disposition"),
                List.copyOf(goods.units.within(found.named).items()),
                event.epcs(EpcisEvent.CLASS_FIELDS)));
    }

    /** Taking the same events again adds nothing. */
    void alertBrands(EpcisMappingContext context, List<ReportedGoods> reports) {
        if (reports.isEmpty()) {
            return;
        }
        context.directory().brands().stream()
                .filter(brand -> !brand.equals(context.self()))
                .flatMap(brand -> partnershipService.lasting(context.self(), brand).stream())
                .forEach(party -> databases.inTransaction(party.tenant(), () -> alert(party, reports)));
    }

    private boolean alert(Party party, List<ReportedGoods> reports) {
        Set<Subject> subjects = new LinkedHashSet<>();
        for (ReportedGoods report : reports) {
            report.items().stream()
                    .filter(item -> item.brand().equals(party.tenant()))
                    .collect(Collectors.groupingBy(
                            item -> new AlertFinding.Goods(item.productId(), "", item.ref(), -1),
                            Collectors.mapping(IssuedItem::index, Collectors.toList())))
                    .forEach((batch, indexes) -> subjects.add(store(party, report, batch, indexes)));
            report.classes().stream()
                    .flatMap(epc -> lotOrProduct(epc).stream())
                    .forEach(goods -> subjects.add(store(party, report, goods, QUANTITY)));
        }
        subjects.forEach(subject -> alertRecorder.raise(new AlertFinding(
                AlertKind.PARTNER_REPORT,
                subject.name(),
                Objects.requireNonNull(STRENGTHS.get(subject.disposition())),
                party.id(),
                subject.goods(),
                partnerGoodsReportRepository.extent(subject.name()),
                List.of(new AlertFinding.Reason("disposition-" + subject.disposition(), "")))));
        return !subjects.isEmpty();
    }

    private Subject store(Party party, ReportedGoods report, AlertFinding.Goods goods, List<Integer> indexes) {
        String name = String.join(
                        " ",
                        party.id().value(),
                        report.disposition(),
                        goods.productId().value(),
                        goods.ref().value(),
                        goods.lot())
                .strip();
        partnerGoodsReportRepository.add(name, report.eventId(), goods.ref(), indexes);
        return new Subject(name, report.disposition(), goods);
    }

    /** Lots that the brand does not have count as their product, so that invented ones cannot flood it with alerts. */
    private Optional<AlertFinding.Goods> lotOrProduct(String epc) {
        String lot = Epc.part(epc, "10");
        return Gtin.read(Epc.part(epc, "01"))
                .flatMap(productRepository::findByGtin)
                .map(product -> new AlertFinding.Goods(
                        product.id(), lotRepository.find(product.id(), lot).isPresent() ? lot : "", BatchRef.NONE, -1));
    }
}
