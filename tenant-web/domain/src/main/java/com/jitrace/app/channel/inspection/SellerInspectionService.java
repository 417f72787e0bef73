package com.jitrace.app.channel.inspection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.channel.casefacts.SellerVisitItemRepository;
import com.jitrace.app.channel.casework.AlertCaseActionKind;
import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.channel.casework.CaseTimelineRepository;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.HiddenCodeUrl;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.DealerAssignments;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up codes for a person of the brand without counting a check, and keeps a visit as a case. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SALESPERSON})
public class SellerInspectionService {
    private static final int QUOTED_CODES_MAX = 10;
    private static final int QUOTED_CHARACTERS_MAX = 120;

    public sealed interface Outcome {}

    public record Opened(long alert) implements Outcome {}

    /** @param key of the text that says what to correct */
    public record NotOpened(String key) implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final VerdictService verdictService;
    private final CodeLookup codeLookup;
    private final InspectedUnitReader inspectedUnitReader;
    private final OnlineSellerMatcher onlineSellerMatcher;
    private final AlertRecorder alertRecorder;
    private final AlertRepository alertRepository;
    private final SellerVisitItemRepository sellerVisitItemRepository;
    private final CaseTimelineRepository caseTimelineRepository;
    private final DealerAssignments dealerAssignments;

    @Inject
    SellerInspectionService(
            UnitOfWork unitOfWork,
            VerdictService verdictService,
            CodeLookup codeLookup,
            InspectedUnitReader inspectedUnitReader,
            OnlineSellerMatcher onlineSellerMatcher,
            AlertRecorder alertRecorder,
            AlertRepository alertRepository,
            SellerVisitItemRepository sellerVisitItemRepository,
            CaseTimelineRepository caseTimelineRepository,
            DealerAssignments dealerAssignments) {
        this.unitOfWork = unitOfWork;
        this.verdictService = verdictService;
        this.codeLookup = codeLookup;
        this.inspectedUnitReader = inspectedUnitReader;
        this.onlineSellerMatcher = onlineSellerMatcher;
        this.alertRecorder = alertRecorder;
        this.alertRepository = alertRepository;
        this.sellerVisitItemRepository = sellerVisitItemRepository;
        this.caseTimelineRepository = caseTimelineRepository;
        this.dealerAssignments = dealerAssignments;
    }

    /**
     * @param place a region or country, or ""
     * @param city or ""
     */
    public InspectedItem lookUp(String scanned, String place, String city) {
        List<InspectedItem> all = itemsOf(scanned, SellerInspection.area(place, city));
        InspectedItem gravest =
                all.stream().filter(InspectedItem::isSuspect).findFirst().orElse(all.getFirst());
        InspectedItem found = gravest.withLine(
                gravest.item().map(item -> unitOfWork.inTransaction(() -> sellerVisitItemRepository.line(item))));
        SignedInUser who = unitOfWork.user();
        return who.has(Role.SALESPERSON) ? found.forSalesperson(dealerAssignments.dealersOf(who)) : found;
    }

    /** One for a code or any other text, and one for each item of a case. */
    private List<InspectedItem> itemsOf(String scanned, String area) {
        List<Code> codes = codeLookup
                .read(unitOfWork.user().organisation(), scanned)
                .filter(code -> isIssued(code, HiddenCodeUrl.read(scanned)))
                .map(List::of)
                .orElseGet(() -> inspectedUnitReader.codesIn(scanned));
        if (codes.isEmpty()) {
            return List.of(new InspectedItem(
                    HiddenCodeUrl.withoutHiddenCode(scanned),
                    CodeLookup.isHiddenCodeAlone(scanned)
                            ? InspectedItem.Sign.HIDDEN_CODE
                            : InspectedItem.Sign.NOT_ISSUED,
                    "",
                    Optional.empty(),
                    Optional.empty()));
        }
        return codes.stream()
                .map(code -> known(scanned, verdictService.look(code.value()), area))
                .toList();
    }

    /** A cap that was made from a photo of the outer label has the right code and a wrong hidden one. */
    private boolean isIssued(Code code, Optional<HiddenCodeUrl> cap) {
        return unitOfWork.inTransaction(() -> codeLookup
                .locate(unitOfWork.user().organisation(), code)
                .filter(item -> cap.map(link ->
                                codeLookup.isHiddenCode(item, link.hiddenCode().reveal()))
                        .orElse(true))
                .isPresent());
    }

    private InspectedItem known(String scanned, ProvableVerdict answer, String place) {
        CheckedItem item = answer.checked()
                .orElseThrow(() -> new IllegalStateException(
                        "an issued code got the verdict " + answer.verdict().state()));
        return new InspectedItem(
                scanned,
                InspectedItem.sign(answer.verdict(), item, place),
                answer.verdict().product().map(ProductData::name).orElse(""),
                Optional.of(item),
                Optional.empty());
    }

    /** Opens a case, and gives it to the signed-in person. A salesperson cannot read cases, so theirs waits for a colleague. */
    public Outcome record(SellerInspection visit) {
        Optional<String> fault = visit.fault();
        if (fault.isPresent()) {
            return new NotOpened(fault.get());
        }
        // a link and its typed code are one item
        Map<Object, InspectedItem> shelf = new LinkedHashMap<>();
        for (String code : visit.codes()) {
            for (InspectedItem one : itemsOf(code, visit.area())) {
                shelf.putIfAbsent(
                        one.item()
                                .<Object>map(item -> List.of(item.ref().value(), item.index()))
                                .orElse(code),
                        one);
            }
        }
        AlertFinding finding = finding(visit, List.copyOf(shelf.values()));
        return new Opened(unitOfWork.inTransaction(() -> {
            long id = alertRecorder.raise(finding).orElseThrow().id();
            if (unitOfWork.user().has(Role.SALESPERSON)) {
                alertRepository.setSalesperson(id, unitOfWork.user().accountId());
            } else {
                alertRepository.assign(id, unitOfWork.user().accountId(), unitOfWork.now());
            }
            sellerVisitItemRepository.add(id, items(shelf.values().stream()));
            items(shelf.values().stream().filter(one -> visit.bought() || one.isSuspect()))
                    .forEach(item -> alertRepository.addCode(id, item.ref(), item.index()));
            if (!visit.words().isEmpty()) {
                caseTimelineRepository.add(
                        id,
                        new CaseTimelineEntry(
                                AlertCaseActionKind.NOTE,
                                unitOfWork.user().displayName(),
                                "",
                                visit.words(),
                                unitOfWork.now()));
            }
            return id;
        }));
    }

    /** It names the partner that had the most of the suspect items, or else of all. */
    private AlertFinding finding(SellerInspection visit, List<InspectedItem> shelf) {
        boolean suspect = shelf.stream().anyMatch(InspectedItem::isSuspect);
        PartyId partner = items(shelf.stream().filter(one -> one.isSuspect() == suspect)).stream()
                .map(CheckedItem::way)
                .filter(way -> way.withPartner() && !way.isGone())
                .collect(Collectors.groupingBy(ItemExpectedLocation::holder, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(PartyId.NONE);
        List<ProductId> products = items(shelf.stream()).stream()
                .map(CheckedItem::productId)
                .distinct()
                .toList();
        return new AlertFinding(
                visit.bought() ? AlertKind.TEST_PURCHASE : AlertKind.SHOP_VISIT,
                unitOfWork.newId() + " " + visit.seller(),
                suspect || visit.bought() ? AlertStrength.MEDIUM : AlertStrength.WEAK,
                partner,
                products.size() == 1
                        ? new AlertFinding.Goods(products.getFirst(), "", BatchRef.NONE, -1)
                        : AlertFinding.Goods.MIXED,
                new AlertFinding.Extent(shelf.size(), 1, visit.place().isEmpty() ? List.of() : List.of(visit.area())),
                reasons(visit, shelf, products));
    }

    private List<AlertFinding.Reason> reasons(
            SellerInspection visit, List<InspectedItem> shelf, List<ProductId> products) {
        // a known city is named as the alert's place, in the reader's language
        String city = AdministrativeDivisions.known(visit.area()) ? "" : visit.city();
        List<AlertFinding.Reason> reasons = new ArrayList<>(List.of(
                new AlertFinding.Reason("seller", visit.seller() + (city.isEmpty() ? "" : ", " + city)),
                new AlertFinding.Reason("visited-by", unitOfWork.user().displayName())));
        unitOfWork
                .readOnly(() -> onlineSellerMatcher.reason(visit, products, unitOfWork.now()))
                .ifPresent(reason -> reasons.add(1, reason));
        shelf.stream()
                .collect(Collectors.groupingBy(InspectedItem::sign, TreeMap::new, Collectors.counting()))
                .forEach((sign, count) -> reasons.add(new AlertFinding.Reason(
                        "shelf-" + sign.name().toLowerCase(Locale.ROOT).replace('_', '-'), count)));
        shelf.stream()
                .filter(one -> one.sign() == InspectedItem.Sign.NOT_ISSUED)
                .limit(QUOTED_CODES_MAX)
                .map(InspectedItem::scanned)
                .forEach(text -> reasons.add(new AlertFinding.Reason(
                        "unknown-label", text.substring(0, Math.min(text.length(), QUOTED_CHARACTERS_MAX)))));
        return reasons;
    }

    private static List<CheckedItem> items(Stream<InspectedItem> some) {
        return some.flatMap(one -> one.item().stream()).toList();
    }
}
