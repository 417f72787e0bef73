package com.jitrace.app.web.console.insight;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.numbers.BookGrouping;
import com.jitrace.app.insight.numbers.BookPeriod;
import com.jitrace.app.insight.numbers.GoodsOverviewService;
import com.jitrace.app.insight.numbers.Measures;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The numbers of a partner's home page, of one product and of the page Numbers, for the period, product and place in the address. */
@Named
@RequestScoped
public class StatisticsPage {
    private static final int USUAL_DAYS = 30;
    private static final String TWELVE_MONTHS = "months";
    private static final int BARS_MAX = 8;
    private static final List<Integer> OTHER_DAYS = List.of(7, 90, 365);

    /**
     * A row of the table.
     *
     * @param key narrows the numbers or the list of goods down to this row; "" if nothing does
     */
    public record FigureLine(String key, String name, Measures figures) {}

    private final GoodsOverviewService goodsOverviewService;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final Map<String, List<FigureLine>> tables = new HashMap<>();
    private @Nullable PlaceMap map;

    @Inject
    StatisticsPage(
            GoodsOverviewService goodsOverviewService,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.goodsOverviewService = goodsOverviewService;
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
        return Stream.concat(
                        OTHER_DAYS.stream()
                                .map(days -> new FilterOption(
                                        String.valueOf(days), consolePageContext.say("time.days", days))),
                        Stream.of(new FilterOption(TWELVE_MONTHS, consolePageContext.say("summary.period"))))
                .toList();
    }

    /** Whether the period is that of the overview, whose rows are months. */
    public boolean isByMonths() {
        return pageAddress.text("days").equals(TWELVE_MONTHS);
    }

    /** The key of the title of a tab, and of its first column. */
    public String title(String tab) {
        return tab.equals("time") && isByMonths() ? "monthly.month" : "numbers.by." + tab;
    }

    /** What the page Numbers has its rows by. */
    public String tab() {
        return List.of("product", "partner", "time").contains(pageAddress.text("tab"))
                ? pageAddress.text("tab")
                : "region";
    }

    public Measures total() {
        return table("total").stream().map(FigureLine::figures).findFirst().orElse(Measures.NONE);
    }

    public List<FigureLine> rows() {
        return table(tab());
    }

    /** The data of the chart: each day, or the rows with the most sales. */
    public String chart() {
        boolean days = tab().equals("time");
        List<FigureLine> shown =
                days ? rows().reversed() : rows().stream().limit(BARS_MAX).toList();
        JsonArrayBuilder series = JsonFactory.array().add(series("sold", shown, Measures::sold));
        if (!days) {
            series.add(series("stock", shown, Measures::stock)).add(series("way", shown, Measures::onTheWay));
        }
        return JsonFactory.object()
                .add(
                        "labels",
                        JsonFactory.array(shown.stream().map(FigureLine::name).toList()))
                .add("datasets", series)
                .build()
                .toString();
    }

    private JsonObjectBuilder series(String stage, List<FigureLine> lines, Function<Measures, Long> items) {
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

    /** The address of a region's numbers by product, of a product's by region, or of a partner's goods. */
    public String narrowed(String by, String key) {
        if (by.equals("partner")) {
            return "/console/goods.xhtml?with=" + key;
        }
        return "/console/numbers.xhtml?days=" + (isByMonths() ? TWELVE_MONTHS : days())
                + (by.equals("region") ? "&tab=product&place=" : "&product=") + key;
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
        GoodsOverviewService.Cut cut = new GoodsOverviewService.Cut(
                isByMonths() ? 0 : days(),
                BookPeriod.MONTHS_OF_A_YEAR,
                new ProductId(pageAddress.text(pageAddress.page().equals("product") ? "id" : "product")),
                pageAddress.text("place"));
        return switch (by) {
            case "total" ->
                lines(goodsOverviewService.read(cut, BookGrouping.TOTAL), all -> all, all -> all)
                        .toList();
            case "product" ->
                largestFirst(lines(
                        goodsOverviewService.byProduct(cut),
                        GoodsNameQueries.BatchProduct::id,
                        GoodsNameQueries.BatchProduct::name));
            case "partner" ->
                largestFirst(lines(
                        goodsOverviewService.read(cut, BookGrouping.PARTY),
                        party -> party,
                        party -> party.isEmpty()
                                ? consolePageContext.say("stage.issued")
                                : partyPlaceAndTimeWording.party(party)));
            case "time" ->
                lines(
                                new TreeMap<>(goodsOverviewService.read(
                                                cut, isByMonths() ? BookGrouping.MONTH : BookGrouping.DAY))
                                        .descendingMap(),
                                time -> "",
                                time -> time)
                        .toList();
            default ->
                largestFirst(lines(
                        goodsOverviewService.read(cut, BookGrouping.PLACE),
                        code -> code,
                        code -> code.isEmpty()
                                ? consolePageContext.say("goods.no-place")
                                : partyPlaceAndTimeWording.region(code)));
        };
    }

    private static <K> Stream<FigureLine> lines(
            Map<K, Measures> all, Function<K, String> key, Function<K, String> name) {
        return all.entrySet().stream()
                .map(one -> new FigureLine(key.apply(one.getKey()), name.apply(one.getKey()), one.getValue()));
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
