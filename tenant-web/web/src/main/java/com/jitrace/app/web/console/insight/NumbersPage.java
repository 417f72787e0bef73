package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.numbers.Figures;
import com.jitrace.app.insight.numbers.SummingUp;
import com.jitrace.app.insight.stock.KnownNames;
import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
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
public class NumbersPage {
    private static final int USUAL_DAYS = 30;
    private static final List<Integer> OTHER_DAYS = List.of(7, 90, 365);

    /**
     * A row of a table with its bar.
     *
     * @param key narrows the numbers or the list of goods down to this row; "" if nothing does
     * @param most items of the table's largest row
     */
    public record FigureLine(String key, String name, Figures figures, long most) {
        /** The width of a part of the bar. */
        public long percent(long items) {
            return Math.max(0, items) * 100 / Math.max(1, most);
        }
    }

    private final SummingUp sums;
    private final Phrases phrases;
    private final Here here;
    private final Shell shell;
    private final Map<String, List<FigureLine>> tables = new HashMap<>();
    private @Nullable PlaceMap map;
    private @Nullable ListPage<FigureLine> page;

    @Inject
    NumbersPage(SummingUp sums, Phrases phrases, Here here, Shell shell) {
        this.sums = sums;
        this.phrases = phrases;
        this.here = here;
        this.shell = shell;
    }

    public int days() {
        return OTHER_DAYS.stream()
                .filter(days -> days == here.number("days", 0))
                .findFirst()
                .orElse(USUAL_DAYS);
    }

    public List<FilterOption> periods() {
        return OTHER_DAYS.stream()
                .map(days -> new FilterOption(String.valueOf(days), shell.say("time.days", days)))
                .toList();
    }

    /** What the page Numbers has its rows by. */
    public String tab() {
        return List.of("product", "partner", "time").contains(here.text("tab")) ? here.text("tab") : "region";
    }

    public Figures total() {
        return table("region").stream().map(FigureLine::figures).reduce(Figures.NONE, Figures::plus);
    }

    public ListPage<FigureLine> page() {
        if (page == null) {
            ListPage<FigureLine> shown = ListPage.of(table(tab()), here.pageNumber());
            page = new ListPage<>(scaled(shown.rows()), shown.number(), shown.total());
        }
        return page;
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

    /** The address of a region's numbers by product, or of a product's by region. */
    public String narrowed(String by, String key) {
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
        SummingUp.Cut cut = new SummingUp.Cut(
                days(), here.text(here.page().equals("product") ? "id" : "product"), here.text("place"));
        return switch (by) {
            case "product" ->
                largestFirst(lines(sums.byProduct(cut), KnownNames.BatchProduct::id, KnownNames.BatchProduct::name));
            case "partner" -> largestFirst(lines(sums.byHolder(cut), party -> party, phrases::party));
            case "time" ->
                lines(new TreeMap<>(sums.byDay(cut)).descendingMap(), day -> "", phrases::date)
                        .toList();
            default ->
                largestFirst(lines(
                        sums.byRegion(cut),
                        code -> code,
                        code -> code.isEmpty() ? shell.say("goods.no-place") : phrases.region(code)));
        };
    }

    private static <K> Stream<FigureLine> lines(
            Map<K, Figures> all, Function<K, String> key, Function<K, String> name) {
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
