package com.jitrace.app.insight.numbers;
import java.util.function.UnaryOperator;
import com.jitrace.app.organisation.tenancy.Sql;
import org.hibernate.Session;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.channel.flow.PartnerDiversionRank;
import java.util.Map;
import java.util.List;
import jakarta.inject.Inject;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.channel.flow.FilteredCheckTotalQueries;
import jakarta.enterprise.context.Dependent;
import java.util.stream.Collectors;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.channel.flow.ChannelMapFilter;

/**
 * Reads the diverted items: those that were checked outside the territory of a partner that is suspected of diversion. Suspicion rests on the year
 * up to the period's end, so that a month has the same figure alone and in a chart.
 */
@Dependent
class DiversionMeasureQueries {
    record Diverted(String name, long items, long worth) {}

    private final Session session;
    private final FilteredCheckTotalQueries.Factory checkTotalQueriesFactory;

    @Inject
    DiversionMeasureQueries(Session session, FilteredCheckTotalQueries.Factory checkTotalQueriesFactory) {
        this.session = session;
        this.checkTotalQueriesFactory = checkTotalQueriesFactory;
    }

    /** An item counts once, on the day and in the first region in which it was found outside. */
    Map<String, Measures> read(BookSelection selection) {
        long first = selection.period().first().toEpochDay();
        long last = selection.period().last().toEpochDay();
        List<String> suspects = checkTotalQueriesFactory.create(new ChannelMapFilter(ChannelMapFilter.DAYS_MAX, "", "", ""), last).partners().stream()
                .map(PartnerDiversionRank::party)
                .toList();
        if (suspects.isEmpty()) {
            return Map.of();
        }
        Sql name = switch (selection.by()) {
            case PARTY -> Sql.of("holder");
            case PRODUCT -> Sql.of("product_id");
            case PLACE, COUNTRY -> Sql.of("place");
            case DAY, MONTH -> CheckMeasureQueries.numberOfDay(selection, Sql.of("first_day"));
            case TOTAL -> Sql.of("''");
        };
        Sql items = Sql.of(
                "SELECT ref, holder, product_id, MIN(epoch_day) AS first_day, SUBSTRING(MIN(CONCAT(epoch_day + 1000000, place)), 8) AS place FROM item_sighting"
                        + " WHERE concern = ? AND holder IN (?) GROUP BY ref, item_index, holder, product_id",
                CheckConcern.OUTSIDE.name(),
                suspects);
        UnaryOperator<String> naming = selection.naming();
        return Sql.of(
                        "SELECT ? AS name, COUNT(*) AS items, COALESCE(SUM(price_hundredths), 0) AS worth FROM (?) s LEFT JOIN (?) p ON p.id = s.product_id"
                                + " WHERE first_day BETWEEN ? AND ? AND ? AND ? GROUP BY 1",
                        name,
                        items,
                        ProductRepository.prices(),
                        first,
                        last,
                        StockMeasureQueries.narrowed(selection, "holder"),
                        GoodsListQueries.at(selection.place()))
                .list(session, Diverted.class)
                .stream()
                .collect(Collectors.toMap(
                        row -> naming.apply(row.name()),
                        row -> new Measures(Map.of(Measure.DIVERTED, row.items(), Measure.DIVERTED_VALUE, row.worth())),
                        Measures::plus));
    }
}
