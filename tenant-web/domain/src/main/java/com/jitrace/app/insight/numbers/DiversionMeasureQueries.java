package com.jitrace.app.insight.numbers;

import com.jitrace.app.channel.flow.DivertedItemQueries;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Sums up the items that {@link DivertedItemQueries} calls diverted. */
@Dependent
class DiversionMeasureQueries {
    record Diverted(String name, long items, long worth) {}

    private final Session session;
    private final DivertedItemQueries divertedItemQueries;

    @Inject
    DiversionMeasureQueries(Session session, DivertedItemQueries divertedItemQueries) {
        this.session = session;
        this.divertedItemQueries = divertedItemQueries;
    }

    Map<String, Measures> read(BookSelection selection) {
        long first = selection.period().first().toEpochDay();
        long last = selection.period().last().toEpochDay();
        Sql name = switch (selection.by()) {
            case PARTY -> Sql.of("holder");
            case PRODUCT -> Sql.of("product_id");
            case PLACE, COUNTRY -> Sql.of("place");
            case DAY, MONTH -> CheckMeasureQueries.numberOfDay(selection, Sql.of("first_day"));
            case TOTAL -> Sql.of("''");
        };
        Sql items = divertedItemQueries.items(last);
        UnaryOperator<String> naming = selection.naming();
        return Sql.of(
                        "SELECT ? AS name, COUNT(*) AS items, COALESCE(SUM(price_hundredths), 0) AS worth FROM (?) s LEFT JOIN (SELECT id, price_hundredths FROM product) p ON p.id = s.product_id"
                                + " WHERE first_day BETWEEN ? AND ? AND ? AND ? GROUP BY 1",
                        name,
                        items,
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
