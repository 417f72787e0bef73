package com.jitrace.app.web.console.trace;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.custody.GoodsAtHand;
import com.jitrace.app.goods.custody.KnownItem;
import com.jitrace.app.goods.custody.KnownItems;
import com.jitrace.app.insight.numbers.OverviewQueries;
import com.jitrace.app.supply.trace.Origin;
import com.jitrace.app.supply.trace.Standings;
import com.jitrace.app.supply.trace.TracingParts;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.Owner;
import com.jitrace.app.sync.readmodel.ReportedSteps;
import com.jitrace.app.web.console.form.Numbers;
import com.jitrace.app.web.console.insight.Phrases;
import com.jitrace.app.web.console.insight.TraceNames;
import com.jitrace.app.web.console.layout.Shell;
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

    private final KnownItems items;
    private final GoodsAtHand goods;
    private final Phrases phrases;
    private final Shell shell;

    @Inject
    private WayView ways;

    @Inject
    private TraceNames names;

    @Inject
    private ItemNotices notices;

    @Inject
    private TracingParts tracing;

    @Inject
    private OverviewQueries overviewQueries;

    private String code = "";
    private @Nullable List<ItemNotices.Said> said;
    private @Nullable Optional<KnownItem> item;
    private @Nullable Optional<Origin.Stretch> located;
    private @Nullable List<Step> journey;
    private @Nullable Optional<GoodsAtHand.UnitView> unit;

    @Inject
    @SuppressWarnings("NullAway.Init")
    ItemViewPage(KnownItems items, GoodsAtHand goods, Phrases phrases, Shell shell) {
        this.items = items;
        this.goods = goods;
        this.phrases = phrases;
        this.shell = shell;
    }

    public record Step(String what, String who, String to, String where, long at, String jump) {}

    private Optional<KnownItem> item() {
        if (item == null) {
            Matcher name = NAME.matcher(code);
            item = name.matches() ? items.find(name.group(1), Integer.parseInt(name.group(2))) : items.find(code);
        }
        return item;
    }

    private Optional<GoodsAtHand.UnitView> unit() {
        if (unit == null) {
            unit = goods.unit(code);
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
        boolean unrecorded =
                item().filter(known -> Owner.isSaleUnrecorded(known.journey())).isPresent();
        return shell.say(!isSold() ? "item.custodian" : unrecorded ? "item.last-holder" : "item.seller");
    }

    public String state() {
        return item().map(known -> shell.say("status." + known.state().status()))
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
        return phrases.region(item().map(known -> Standings.place(known.state()))
                .or(() -> unit().map(view -> view.unit().custody().place()))
                .orElse(""));
    }

    public String inUnit() {
        return item().map(known -> known.state().unit())
                .or(() -> unit().map(view -> view.unit().inside()))
                .orElse("");
    }

    public String sscc() {
        return unit().map(GoodsAtHand.UnitView::sscc).orElse("");
    }

    public int count() {
        return unit().map(GoodsAtHand.UnitView::count).orElse(0);
    }

    /** Batch and index of the item; the typed code does not tell them. */
    private Optional<Origin.Stretch> located() {
        if (located == null) {
            located = item().flatMap(one -> tracing.find(code))
                    .map(origin -> origin.items().get(0));
        }
        return located;
    }

    public String product() {
        return located().map(one -> names.productOf(one.ref())).orElse("");
    }

    /** Batch and number, counted from 1. */
    public String number() {
        return located()
                .map(one -> one.ref() + " "
                        + Numbers.of(one.span().first(), one.span().last()))
                .orElse("");
    }

    /** The SSCC of the unit that contains it, or the unit's id. */
    public String inUnitLabel() {
        return goods.unit(inUnit())
                .map(GoodsAtHand.UnitView::sscc)
                .filter(sscc -> !sscc.isEmpty())
                .orElse(inUnit());
    }

    /** Open problems: the recall, consumers' reports, and reports about its delivery. */
    public List<ItemNotices.Said> notices() {
        if (said == null) {
            said = located()
                    .map(one ->
                            notices.of(items.code(code), one.ref(), one.span().first(), isRecalled()))
                    .orElse(List.of());
        }
        return said;
    }

    public boolean isRecalled() {
        return item().map(KnownItem::recalled).orElse(false);
    }

    /** Whether the address has the item's code or link, with which the public page and records can be reached. */
    public boolean isCoded() {
        return !NAME.matcher(code).matches();
    }

    /** The code in groups of five or the adopted serial, if the address has it. */
    public String shownCode() {
        return isItem() && isCoded() ? LabelText.shown(code, Code::inFives) : "";
    }

    /** How often buyers checked it, as a sentence; "" when this organisation knows of no check. */
    public String checks() {
        return located()
                .map(one -> overviewQueries.checksOf(one.ref(), one.span().first()))
                .filter(history -> history.checks() > 0)
                .map(history -> shell.say(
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
                                ways.what(event),
                                who(event.author()),
                                who(event.toParty()),
                                phrases.region(view.region(event)),
                                event.blockTime(),
                                ""))
                        .toList()))
                .orElse(List.of());
    }

    private List<Step> steps(List<ItemEvent> journey) {
        Map<Integer, String> jumps = ways.jumps(journey);
        return IntStream.range(0, journey.size())
                .filter(i -> !new ReportedSteps(journey).isMeans(i))
                .mapToObj(i -> {
                    ItemEvent event = journey.get(i);
                    return new Step(
                            ways.what(journey, i),
                            who(event.author()),
                            event.isToItself() ? "" : who(event.toParty()),
                            event.region().isEmpty() ? "" : phrases.region(event.region()),
                            event.happenedAt(),
                            jumps.getOrDefault(i, ""));
                })
                .toList();
    }

    private String who(String party) {
        return party.isEmpty() ? "" : phrases.party(party);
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
