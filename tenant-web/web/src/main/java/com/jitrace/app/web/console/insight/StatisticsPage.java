package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.numbers.GoodsOverviewQueries;
import com.jitrace.app.insight.numbers.StockCounts;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The numbers of the overview, of one product and of the page Numbers, for the period, product and place in the address. */
@Named
@RequestScoped
public class StatisticsPage {
    private static final int USUAL_DAYS = 30;
    private static final int BARS_MAX = 8;
    private static final List<Integer> OTHER_DAYS = List.of(7, 90, 365);

    /**
     * A row of a table with its bar.
     *
     * @param key narrows the numbers or the list of goods down to this row; "" if nothing does
     * @param most items of the table's largest row
     */
    public record FigureLine(String key, String name, StockCounts figures, long most) {
        /** The width of a part of the bar. */
        public long percent(long items) {
            return Math.max(0, items) * 100 / Math.max(1, most);
        }
    }

    private final GoodsOverviewQueries goodsOverviewQueries;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final Map<String, List<FigureLine>> tables = new HashMap<>();
    private @Nullable PlaceMap map;

    @Inject
    StatisticsPage(
            GoodsOverviewQueries goodsOverviewQueries,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.goodsOverviewQueries = goodsOverviewQueries;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public int days() {
        return OTHER_DAYS.stream()
                .filter(days -> days == pageAddress.number("days", 0))
                .findFirst()
                .orElse(USUAL_DAYS);
    }

    public List<FilterOption> periods() {
        return OTHER_DAYS.stream()
                .map(days -> new FilterOption(String.valueOf(days), consolePageContext.say("time.days", days)))
                .toList();
    }

    /** What the page Numbers has its rows by. */
    public String tab() {
        return List.of("product", "partner", "time").contains(pageAddress.text("tab"))
                ? pageAddress.text("tab")
                : "region";
    }

    public StockCounts total() {
        return table("region").stream().map(FigureLine::figures).reduce(StockCounts.NONE, StockCounts::plus);
    }

    public List<FigureLine> rows() {
        return table(tab());
    }

    /** The data of the chart: each day, or the rows with the most sales. */
    public String chart() {
        boolean days = tab().equals("time");
        List<FigureLine> shown = days ? rows().reversed() : top(tab(), BARS_MAX);
        JsonArrayBuilder series = JsonFactory.array().add(series("sold", shown, StockCounts::sold));
        if (!days) {
            series.add(series("stock", shown, StockCounts::stock)).add(series("way", shown, StockCounts::onTheWay));
        }
        return JsonFactory.object()
                .add(
                        "labels",
                        JsonFactory.array(shown.stream().map(FigureLine::name).toList()))
                .add("datasets", series)
                .build()
                .toString();
    }

    private JsonObjectBuilder series(String stage, List<FigureLine> lines, Function<StockCounts, Long> items) {
        return JsonFactory.object()
                .add("id", stage)
                .add("label", consolePageContext.say("stage." + stage))
                .add(
                        "data",
                        JsonFactory.array(lines.stream()
                                .map(FigureLine::figures)
                                .map(items)
                                .toList()));
    }

    public List<FigureLine> top(String by, int rows) {
        return scaled(table(by).stream().limit(rows).toList());
    }

    /** The bars compare the rows that are shown together. */
    private static List<FigureLine> scaled(List<FigureLine> shown) {
        long most =
                shown.stream().mapToLong(line -> line.figures().items()).max().orElse(0);
        return shown.stream()
                .map(line -> new FigureLine(line.key(), line.name(), line.figures(), most))
                .toList();
    }

    /** The address of a region's numbers by product, of a product's by region, or of a partner's goods. */
    public String narrowed(String by, String key) {
        if (by.equals("partner")) {
            return "/console/goods.xhtml?with=" + key;
        }
        return "/console/numbers.xhtml?days=" + days() + (by.equals("region") ? "&tab=product&place=" : "&product=")
                + key;
    }

    public PlaceMap map() {
        if (map == null) {
            map = PlaceMap.of(table("region"));
        }
        return map;
    }

    private List<FigureLine> table(String by) {
        return tables.computeIfAbsent(by, this::read);
    }

    private List<FigureLine> read(String by) {
        GoodsOverviewQueries.Cut cut = new GoodsOverviewQueries.Cut(
                days(),
                pageAddress.text(pageAddress.page().equals("product") ? "id" : "product"),
                pageAddress.text("place"));
        return switch (by) {
            case "product" ->
                largestFirst(lines(
                        goodsOverviewQueries.byProduct(cut),
                        GoodsNameQueries.BatchProduct::id,
                        GoodsNameQueries.BatchProduct::name));
            case "partner" ->
                largestFirst(
                        lines(goodsOverviewQueries.byHolder(cut), party -> party, partyPlaceAndTimeWording::party));
            case "time" ->
                lines(new TreeMap<>(goodsOverviewQueries.byDay(cut)).descendingMap(), day -> "", LocalDate::toString)
                        .toList();
            default ->
                largestFirst(lines(
                        goodsOverviewQueries.byRegion(cut),
                        code -> code,
                        code -> code.isEmpty()
                                ? consolePageContext.say("goods.no-place")
                                : partyPlaceAndTimeWording.region(code)));
        };
    }

    private static <K> Stream<FigureLine> lines(
            Map<K, StockCounts> all, Function<K, String> key, Function<K, String> name) {
        return all.entrySet().stream()
                .map(one -> new FigureLine(key.apply(one.getKey()), name.apply(one.getKey()), one.getValue(), 0));
    }

    private static List<FigureLine> largestFirst(Stream<FigureLine> lines) {
        return lines.sorted(Comparator.comparingLong(
                                (FigureLine line) -> -line.figures().sold())
                        .thenComparingLong(
                                line -> -line.figures().items() - line.figures().checks())
                        .thenComparing(FigureLine::name))
                .toList();
    }
}
