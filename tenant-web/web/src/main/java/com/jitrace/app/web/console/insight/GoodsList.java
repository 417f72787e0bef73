package com.jitrace.app.web.console.insight;

import com.ibm.icu.text.Collator;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.GoodsFilter;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The list of goods as the address asks for it, and the rows that a person chose in it. */
@Named
@RequestScoped
public class GoodsList {
    private final GoodsListQueries goodsListQueries;
    private final GoodsNameQueries goodsNameQueries;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final GoodsListWording goodsListWording;
    private final Map<String, List<GoodsListWording.GoodsLine>> pages = new HashMap<>();
    private @Nullable List<FilterOption> countries;
    private @Nullable List<FilterOption> holders;
    private long movable = -1;

    @Inject
    GoodsList(
            GoodsListQueries goodsListQueries,
            GoodsNameQueries goodsNameQueries,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            GoodsListWording goodsListWording) {
        this.goodsListQueries = goodsListQueries;
        this.goodsNameQueries = goodsNameQueries;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
        this.goodsListWording = goodsListWording;
    }

    private GoodsFilter filter() {
        return filter(
                pageAddress.page().equals("incoming")
                        ? GoodsFilter.Stage.INCOMING
                        : pageAddress.choice("state", GoodsFilter.Stage.CURRENT));
    }

    private GoodsFilter filter(GoodsFilter.Stage stage) {
        return new GoodsFilter(
                pageAddress.text("q"),
                new ProductId(pageAddress.text("product")),
                pageAddress.text("with"),
                pageAddress.text("place"),
                stage);
    }

    public DatabasePagedListSource<GoodsListWording.GoodsLine> rows() {
        return query -> goodsListWording.page(filter(), query);
    }

    /** The rows that have been at this stage longest. */
    public List<GoodsListWording.GoodsLine> oldest(String stage, int rowsMax) {
        return pages.computeIfAbsent(
                stage + rowsMax, asked -> goodsListWording.oldest(filter(GoodsFilter.Stage.valueOf(stage)), rowsMax));
    }

    /** Whether a row of this page that can be chosen has recalled items. */
    public boolean anyRecalled(List<GoodsListWording.GoodsLine> page) {
        return page.stream().anyMatch(line -> line.goods().movable() && line.recalled() > 0);
    }

    /** The items on all pages that the person can act on. */
    public long movable() {
        if (movable < 0) {
            movable = goodsListQueries.movableItems(filter());
        }
        return movable;
    }

    /** The goods of the ticked rows, or of all rows but those without a tick; empty when they have changed since the page was made. */
    public Optional<GoodsSelection> chosen() {
        if (!pageAddress.texts("unit").isEmpty()) {
            return Optional.of(new GoodsSelection.Codes(pageAddress.texts("unit")));
        }
        Set<String> ticked = Set.copyOf(pageAddress.texts("row"));
        return pageAddress.text("all").isEmpty()
                ? goodsListQueries.chosen(ticked)
                : goodsListQueries.allBut(
                        filter(),
                        pageAddress.number("all", 0),
                        pageAddress.texts("shown").stream()
                                .filter(key -> !ticked.contains(key))
                                .collect(Collectors.toSet()));
    }

    public List<FilterOption> stages() {
        return Arrays.stream(GoodsFilter.Stage.values())
                .skip(1)
                .map(stage -> stage.name().toLowerCase(Locale.ROOT))
                .map(stage -> new FilterOption(stage, consolePageContext.say("stage." + stage)))
                .toList();
    }

    public List<FilterOption> holders() {
        if (holders == null) {
            List<PartyId> own = goodsNameQueries.ownParties();
            holders = Stream.concat(
                            Stream.of(new FilterOption(GoodsFilter.SELF, consolePageContext.say("insight.you"))),
                            goodsNameQueries.parties().entrySet().stream()
                                    .filter(one -> !own.contains(new PartyId(one.getKey())))
                                    .map(one -> new FilterOption(one.getKey(), one.getValue())))
                    .toList();
        }
        return holders;
    }

    /** The countries with goods, and the region in the address. */
    public List<FilterOption> places() {
        if (countries == null) {
            countries = sorted(Stream.concat(
                            goodsListQueries.countries().stream(), Stream.of(pageAddress.text("place")))
                    .filter(code -> !code.isEmpty())
                    .distinct()
                    .map(code -> new FilterOption(
                            code, Regions.name(code, consolePageContext.text().language()))));
        }
        return countries;
    }

    private List<FilterOption> sorted(Stream<FilterOption> options) {
        return options.sorted(
                        Comparator.comparing(FilterOption::label, Collator.getInstance(consolePageContext.locale())))
                .toList();
    }
}
