package com.jitrace.app.insight.monthly;

import com.jitrace.app.goods.catalogue.ProductRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Map;

/** What this package reads from the tables of others. */
@Dependent
class MonthlyReportQueries {

    private final MonthQueries.Factory monthQueriesFactory;

    @Inject
    MonthlyReportQueries(MonthQueries.Factory monthQueriesFactory) {
        this.monthQueriesFactory = monthQueriesFactory;
    }

    Map<String, String> productNames() {
        return monthQueriesFactory.pairs(ProductRepository.allNames());
    }
}
