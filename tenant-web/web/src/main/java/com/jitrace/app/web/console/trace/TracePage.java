package com.jitrace.app.web.console.trace;

import com.jitrace.app.extension.LabelledValue;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.trace.FaultImpactSummary;
import com.jitrace.app.supply.trace.ItemStateCounts;
import com.jitrace.app.supply.trace.LotChoice;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.supply.trace.TraceAffectedItemCountService;
import com.jitrace.app.supply.trace.TraceNode;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.list.TreeModelFactory;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.primefaces.model.TreeNode;

/** Shows the parts of an item, or everything that contains a part, lot or batch: as a drawing, as a table, and in numbers. */
@Named
@RequestScoped
public class TracePage {
    private static final String FORWARD = "forward";
    private static final int LINKED_ITEMS_MAX = 8;

    private final TraceService traceService;
    private final DisplayNameLookup displayNameLookup;
    private final ConsolePageContext consolePageContext;

    @Inject
    private PartRecordsView partRecordsView;

    @Inject
    private FaultImpactWording faultImpactWording;

    @Inject
    private ItemStateWording itemStateWording;

    @Inject
    private ItemJourneyView itemJourneyView;

    @Inject
    private GateDecisionsView gateDecisionsView;

    @Inject
    private PartSourceView sources;

    // cached, because Faces asks for a list several times
    private final Map<Integer, Row> rowsByNode = new HashMap<>();
    private @Nullable List<Step> way;
    private @Nullable List<LotChoice> choices;
    private @Nullable TreeNode<Row> tree;
    private @Nullable List<GateDecisionsView.Line> decisions;
    private @Nullable List<PartRecordsView.Row> recorded;
    private @Nullable Optional<Trace> trace;
    private @Nullable Optional<FaultImpactSummary> reach;

    @Inject
    @SuppressWarnings("NullAway.Init")
    TracePage(TraceService traceService, DisplayNameLookup displayNameLookup, ConsolePageContext consolePageContext) {
        this.traceService = traceService;
        this.displayNameLookup = displayNameLookup;
        this.consolePageContext = consolePageContext;
    }

    public record Row(
            int level,

            String what,
            String address,
            String count,
            String state,
            String source,
            String lot,
            String place,
            String bond,
            boolean sealed,
            TraceAffectedItemCountService.Warning warning,
            List<String> further) {}

    public String of() {
        return consolePageContext.parameter("of").trim();
    }

    /** What was asked for; links name an item as programs do. */
    public String shown() {
        boolean namesItems = trace().stream()
                .flatMap(found -> found.nodes().stream())
                .anyMatch(node -> node.depth() == 0
                        && node.content() instanceof TraceNode.Items some
                        && of().startsWith(some.items().ref() + "/"));
        return namesItems ? consolePageContext.items(of()) : of();
    }

    public String heading() {
        return consolePageContext.say(
                isForward() ? "trace.forward-of" : "trace.back-of", item().equals(of()) ? sources.name(of()) : shown());
    }

    public boolean isForward() {
        return consolePageContext.parameter("way").equals(FORWARD);
    }

    public boolean isAsked() {
        return !of().isEmpty();
    }

    public boolean isOfOtherKeyboard() {
        return ScannedLabelText.suggestsOtherKeyboard(of());
    }

    /** The lots among which to choose, if the number fits several. */
    public List<LotChoice> choices() {
        if (choices == null) {
            choices = !isAsked()
                    ? List.of()
                    : trace().isEmpty() ? traceService.choices(of()) : traceService.joinedLots(of());
        }
        return choices;
    }

    public boolean isFound() {
        return isAsked() && trace().isPresent();
    }

    private Optional<Trace> trace() {
        if (trace == null) {
            trace = !isAsked()
                    ? Optional.empty()
                    : isForward() ? traceService.readForward(of()) : traceService.readBack(of());
        }
        return trace;
    }

    private Optional<FaultImpactSummary> reach() {
        if (reach == null) {
            reach = isAsked() && isForward() ? traceService.readReach(of()) : Optional.empty();
        }
        return reach;
    }

    /** The records of the item at which the trace starts. */
    public List<PartRecordsView.Row> records() {
        if (recorded == null) {
            recorded = start().map(item -> partRecordsView.of(
                            item.items().ref(),
                            item.items().first(),
                            sources.find(
                                    item.items().ref().value(), item.items().first())))
                    .orElse(List.of());
        }
        return recorded;
    }

    public List<GateDecisionsView.Line> decisions() {
        if (decisions == null) {
            decisions = start().map(gateDecisionsView::of).orElse(List.of());
        }
        return decisions;
    }

    private Optional<TraceNode.Items> start() {
        return trace().map(Trace::nodes).orElse(List.of()).stream()
                .filter(node -> node.depth() == 0 && node.content() instanceof TraceNode.Items)
                .map(node -> (TraceNode.Items) node.content())
                .filter(items -> items.count() == 1)
                .findFirst();
    }

    /** The names of the items after the first of a short stop, so that each can be opened. */
    private static List<String> further(TraceNode node) {
        return node.depth() > 0 && node.content() instanceof TraceNode.Items stop && stop.count() <= LINKED_ITEMS_MAX
                ? IntStream.rangeClosed(stop.items().first() + 1, stop.items().last())
                        .mapToObj(index -> stop.items().ref() + "/" + index)
                        .toList()
                : List.of();
    }

    public record Step(String what, String who, String where, String when, String jump, List<LabelledValue> files) {}

    /** The journey of the item at which the trace starts. */
    public List<Step> way() {
        if (way == null) {
            List<ItemJourneyStep> told = start().isPresent() ? traceService.readWay(of()) : List.of();
            Map<Integer, String> jumps = itemJourneyView.jumps(told);
            way = IntStream.range(0, told.size())
                    .mapToObj(i -> new Step(
                            itemJourneyView.what(told, i),
                            displayNameLookup.party(told.get(i).author()),
                            displayNameLookup.place(told.get(i).region()),
                            consolePageContext.minute(told.get(i).happenedAt()),
                            jumps.getOrDefault(i, ""),
                            itemJourneyView.files(told.get(i))))
                    .toList();
        }
        return way;
    }

    /** Address of the dossier if the trace starts at one item, else "". */
    public String pack() {
        List<TraceNode> begins = trace().map(Trace::nodes).orElse(List.of()).stream()
                .filter(node -> node.before() < 0)
                .toList();
        return begins.size() == 1
                        && begins.get(0).content() instanceof TraceNode.Items one
                        && one.items().count() == 1
                ? "/api/v1/trace/pack?of=" + URLEncoder.encode(one.items().name(), StandardCharsets.UTF_8)
                : "";
    }

    /** The name of the one item at which the trace starts, or "". */
    public String item() {
        return start().map(item -> item.items().name()).orElse("");
    }

    public boolean isMore() {
        return trace().map(Trace::more).orElse(false);
    }

    public boolean isDeeper() {
        return trace().map(Trace::deeper).orElse(false);
    }

    /** Whether the trace has no further stops. ("empty" is an operator of the expression language, so the method has another name.) */
    public boolean isBare() {
        return trace().map(found -> found.nodes().stream().noneMatch(node -> node.depth() > 0))
                .orElse(true);
    }

    public boolean isTakenApart() {
        return trace().stream().flatMap(found -> found.nodes().stream()).anyMatch(node -> !node.together());
    }

    public String drawing() {
        List<TraceTreeDrawing.Stop> stops = trace().map(Trace::nodes).orElse(List.of()).stream()
                .map(node -> new TraceTreeDrawing.Stop(
                        node.before(),
                        node.depth(),
                        row(node).what()
                                + amount(node)
                                        .map(" "::concat)
                                        .orElse(
                                                node.content().count() > 1
                                                        ? " ×" + node.content().count()
                                                        : ""),
                        row(node).what() + " · " + row(node).state() + " · "
                                + row(node).bond(),
                        row(node).address(),
                        node.content() instanceof TraceNode.Sealed,
                        !node.together()))
                .toList();
        return TraceTreeDrawing.of(stops, heading(), consolePageContext.say("trace.twin"));
    }

    public TreeNode<Row> tree() {
        if (tree == null) {
            tree = TreeModelFactory.of(rows(), Row::level);
        }
        return tree;
    }

    /** In the order of the drawing, depth first. */
    private List<Row> rows() {
        List<TraceNode> nodes = trace().map(Trace::nodes).orElse(List.of());
        List<Row> rows = new ArrayList<>();
        for (TraceNode node : nodes) {
            if (node.before() < 0) {
                add(nodes, node, rows);
            }
        }
        return rows;
    }

    private void add(List<TraceNode> nodes, TraceNode node, List<Row> rows) {
        rows.add(row(node));
        for (TraceNode other : nodes) {
            if (other.before() == node.id()) {
                add(nodes, other, rows);
            }
        }
    }

    private Row row(TraceNode node) {
        return rowsByNode.computeIfAbsent(node.id(), first -> newRow(node));
    }

    private Row newRow(TraceNode node) {
        TraceNode.Items items = node.content() instanceof TraceNode.Items known ? known : null;
        return new Row(
                node.depth() + 1,
                label(node),
                address(node),
                amount(node)
                        .orElseGet(
                                () -> consolePageContext.number(node.content().count())),
                state(node),
                items == null ? "" : source(items),
                items != null ? items.lot() : node.content() instanceof TraceNode.Pieces pieces ? pieces.lot() : "",
                items == null ? "" : displayNameLookup.place(items.standings().common(ItemStateCounts.Standing::place)),
                bond(node),
                node.content() instanceof TraceNode.Sealed,
                itemStateWording.warning(trace().orElseThrow(), node),
                further(node));
    }

    private String source(TraceNode.Items items) {
        return sources.find(items.items().ref().value(), items.items().first())
                .map(part -> items.count() > 1 ? part.in(consolePageContext.text()) : sources.describe(part))
                .orElseGet(() -> items.maker().isEmpty()
                        ? ""
                        : consolePageContext.say("source.made", displayNameLookup.party(items.maker())));
    }

    private static Optional<String> amount(TraceNode node) {
        return node.content() instanceof TraceNode.Pieces pieces ? pieces.amount() : Optional.empty();
    }

    private String label(TraceNode node) {
        if (node.content() instanceof TraceNode.Items items) {
            // the others of a short stop follow with links of their own
            Optional<PartSource> first = sources.find(
                            items.items().ref().value(), items.items().first())
                    .filter(any -> items.count() == 1 || !further(node).isEmpty());
            return first.map(PartSource::label)
                            .orElseGet(
                                    () -> consolePageContext.items(items.items().name()))
                    + (items.product().isEmpty() ? "" : " " + items.product());
        } else if (node.content() instanceof TraceNode.Pieces pieces) {
            return pieces.product().isEmpty() ? pieces.lot() : pieces.product();
        }
        return consolePageContext.say("trace.sealed");
    }

    private String state(TraceNode node) {
        if (node.content() instanceof TraceNode.Items items) {
            return itemStateWording.of(items.standings());
        }
        return node.content() instanceof TraceNode.Pieces ? consolePageContext.say("trace.counted") : "";
    }

    /** The entries that connected the stop to the previous one and separated them. */
    private String bond(TraceNode node) {
        if (node.in().leaf() == 0 && node.out().leaf() == 0) {
            return "";
        }
        boolean sealed = node.content() instanceof TraceNode.Sealed;
        String in = node.in().leaf() == 0 ? "" : deed("trace.in", node.in(), sealed);
        return node.together() ? in : (in + " " + deed("trace.out", node.out(), sealed)).trim();
    }

    private String deed(String key, InstalledPartRange.Deed deed, boolean sealed) {
        return consolePageContext.say(
                key, consolePageContext.minute(deed.time()), sealed ? "" : displayNameLookup.party(deed.author()));
    }

    private String address(TraceNode node) {
        return node.content() instanceof TraceNode.Items items && node.depth() > 0
                ? "/console/trace.xhtml?way=" + (isForward() ? FORWARD : "back") + "&of="
                        + URLEncoder.encode(
                                items.items().ref() + "/" + items.items().first(), StandardCharsets.UTF_8)
                : "";
    }

    public List<FaultImpactWording.Line> lines() {
        return reach().map(faultImpactWording::of).orElse(List.of());
    }

    public boolean isCut() {
        return reach().map(FaultImpactSummary::cut).orElse(false);
    }
}
