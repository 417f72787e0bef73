package com.jitrace.app.web.console.trace;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.custody.GoodsInCustodyService;
import com.jitrace.app.goods.custody.VisibleItem;
import com.jitrace.app.goods.custody.VisibleItemService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.numbers.GoodsOverviewService;
import com.jitrace.app.supply.trace.ItemStateCounts;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.console.form.ItemNumberIndexConverter;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Shows one item or unit, by code, link, SSCC or unit id, as far as this organisation may see it. */
@Named
@RequestScoped
public class ItemViewPage {
    /** An item by batch and index. Its page does not show the code, which may be a secret still. */
    private static final Pattern NAME = Pattern.compile("([0-9A-Z]{5})/([0-9]{1,8})");

    private final VisibleItemService visibleItemService;
    private final GoodsInCustodyService goodsInCustodyService;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final ConsolePageContext consolePageContext;

    @Inject
    private ItemJourneyView itemJourneyView;

    @Inject
    private DisplayNameLookup displayNameLookup;

    @Inject
    private ItemWarningsView itemWarningsView;

    @Inject
    private TraceService traceService;

    @Inject
    private GoodsOverviewService goodsOverviewService;

    private String code = "";
    private @Nullable List<ItemWarningsView.Said> said;
    private @Nullable Optional<VisibleItem> item;
    private @Nullable Optional<ItemNumberRange> located;
    private @Nullable List<Step> journey;
    private @Nullable List<GoodsInCustodyService.CaseOnPallet> cases;
    private @Nullable Optional<GoodsInCustodyService.UnitView> unit;

    @Inject
    @SuppressWarnings("NullAway.Init")
    ItemViewPage(
            VisibleItemService visibleItemService,
            GoodsInCustodyService goodsInCustodyService,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            ConsolePageContext consolePageContext) {
        this.visibleItemService = visibleItemService;
        this.goodsInCustodyService = goodsInCustodyService;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.consolePageContext = consolePageContext;
    }

    public record Step(String what, String who, String to, String where, long at, String jump) {}

    private Optional<VisibleItem> item() {
        if (item == null) {
            Matcher name = NAME.matcher(code);
            item = name.matches()
                    ? visibleItemService.find(new BatchRef(name.group(1)), Integer.parseInt(name.group(2)))
                    : visibleItemService.find(code);
        }
        return item;
    }

    private Optional<GoodsInCustodyService.UnitView> unit() {
        if (unit == null) {
            unit = goodsInCustodyService.unit(code);
        }
        return unit;
    }

    public boolean isItem() {
        return item().isPresent();
    }

    public boolean isUnit() {
        return !isItem() && unit().isPresent();
    }

    private boolean isSold() {
        return item().filter(known -> known.state().status().equals(ItemState.SOLD))
                .isPresent();
    }

    /** Who the custodian of the record is: the item's holder, its seller, or the last holder of an item that a buyer registered unsold. */
    public String custodianLabel() {
        boolean unrecorded = item().filter(known -> ItemOwnership.isSaleUnrecorded(known.journey()))
                .isPresent();
        return consolePageContext.say(!isSold() ? "item.custodian" : unrecorded ? "item.last-holder" : "item.seller");
    }

    public String state() {
        return item().map(known ->
                        consolePageContext.say("status." + known.state().status()))
                .orElse("");
    }

    public String custodian() {
        return item().map(known -> who(known.state().custodian()))
                .or(() -> unit().map(view -> who(view.unit().custody().custodian())))
                .orElse("");
    }

    public String addressee() {
        return item().map(known -> who(known.state().addressee()))
                .or(() -> unit().map(view -> who(view.unit().custody().addressee())))
                .orElse("");
    }

    public String place() {
        String region = item().map(known -> ItemStateCounts.place(known.state()))
                .or(() -> unit().map(view -> view.unit().custody().place()))
                .orElse("");
        return partyPlaceAndTimeWording.place(
                item().map(known -> known.cityIn(region)).orElse(""), region);
    }

    public String inUnit() {
        return item().map(known -> known.state().unit())
                .or(() -> unit().map(view -> view.unit().inside()))
                .orElse("");
    }

    public String sscc() {
        return unit().map(GoodsInCustodyService.UnitView::sscc).orElse("");
    }

    public int count() {
        return unit().map(GoodsInCustodyService.UnitView::count).orElse(0);
    }

    /** Batch and index of the item; the typed code does not tell them. */
    private Optional<ItemNumberRange> located() {
        if (located == null) {
            located = item().flatMap(one -> traceService.find(code))
                    .map(origin -> origin.items().get(0));
        }
        return located;
    }

    public String product() {
        return located().map(one -> displayNameLookup.productOf(one.ref())).orElse("");
    }

    /** Batch and number, counted from 1. */
    public String number() {
        return located()
                .map(one -> one.ref() + " " + ItemNumberIndexConverter.of(one.first(), one.last()))
                .orElse("");
    }

    public List<GoodsInCustodyService.CaseOnPallet> cases() {
        if (cases == null) {
            cases = isUnit() ? goodsInCustodyService.casesOn(code) : List.of();
        }
        return cases;
    }

    /** The SSCC of the unit that contains it, or the unit's id. */
    public String inUnitLabel() {
        return goodsInCustodyService
                .unit(inUnit())
                .map(GoodsInCustodyService.UnitView::sscc)
                .filter(sscc -> !sscc.isEmpty())
                .orElse(inUnit());
    }

    /** Open problems: the recall, consumers' reports, and reports about its delivery. */
    public List<ItemWarningsView.Said> notices() {
        if (said == null) {
            said = located()
                    .map(one ->
                            itemWarningsView.of(visibleItemService.code(code), one.ref(), one.first(), isRecalled()))
                    .orElse(List.of());
        }
        return said;
    }

    public boolean isRecalled() {
        return item().map(VisibleItem::recalled).orElse(false);
    }

    /** Whether the address has the item's code or link, with which the public page and records can be reached. */
    public boolean isCoded() {
        return !NAME.matcher(code).matches();
    }

    /** The code in groups of five or the adopted serial, if the address has it. */
    public String shownCode() {
        return isItem() && isCoded() ? ScannedLabelText.shown(code, Code::inFives) : "";
    }

    /** How often buyers checked it, as a sentence; "" when this organisation knows of no check. */
    public String checks() {
        return located()
                .map(one -> goodsOverviewService.checksOf(one.ref(), one.first()))
                .filter(history -> history.checks() > 0)
                .map(history -> consolePageContext.say(
                        "why.history.repeated",
                        history.checks(),
                        history.regions().size()))
                .orElse("");
    }

    /** Newest first. */
    public List<Step> journey() {
        if (journey == null) {
            journey = List.copyOf(oldestFirst().reversed());
        }
        return journey;
    }

    private List<Step> oldestFirst() {
        return item().map(known -> steps(known.journey()))
                .or(() -> unit().map(view -> view.journey().stream()
                        .map(event -> new Step(
                                itemJourneyView.what(event),
                                who(event.author()),
                                who(event.toParty()),
                                partyPlaceAndTimeWording.region(view.region(event)),
                                event.blockTime(),
                                ""))
                        .toList()))
                .orElse(List.of());
    }

    private List<Step> steps(List<ItemJourneyStep> journey) {
        Map<Integer, String> jumps = itemJourneyView.jumps(journey);
        return IntStream.range(0, journey.size())
                .filter(i -> !new MovementOnBehalfDetector(journey).isMeans(i))
                .mapToObj(i -> {
                    ItemJourneyStep event = journey.get(i);
                    return new Step(
                            itemJourneyView.what(journey, i),
                            who(event.author()),
                            event.isToItself() ? "" : who(event.toParty()),
                            partyPlaceAndTimeWording.place(item().orElseThrow().cityOf(event), event.region()),
                            event.happenedAt(),
                            jumps.getOrDefault(i, ""));
                })
                .toList();
    }

    private String who(PartyId party) {
        return party.isEmpty() ? "" : partyPlaceAndTimeWording.party(party.value());
    }

    public String getCode() {
        return code;
    }

    @PostConstruct
    void begin() {
        String named = FacesContext.getCurrentInstance()
                .getExternalContext()
                .getRequestParameterMap()
                .get("code");
        code = named == null ? "" : named.trim();
    }
}
