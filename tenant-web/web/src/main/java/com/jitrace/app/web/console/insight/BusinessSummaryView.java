package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.numbers.BusinessSummary;
import com.jitrace.app.insight.numbers.GoodsOverviewService;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonArrayBuilder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The twelve months on a brand's overview, and the chart of any such summary. */
@Named
@RequestScoped
public class BusinessSummaryView {
    private static final String ROWS = "/console/numbers.xhtml?days=months&tab=";

    private final GoodsOverviewService goodsOverviewService;
    private final ConsolePageContext consolePageContext;
    private @Nullable BusinessSummary summary;

    @Inject
    BusinessSummaryView(GoodsOverviewService goodsOverviewService, ConsolePageContext consolePageContext) {
        this.goodsOverviewService = goodsOverviewService;
        this.consolePageContext = consolePageContext;
    }

    public BusinessSummary summary() {
        if (summary == null) {
            summary = goodsOverviewService.summary();
        }
        return summary;
    }

    /** The address of the rows that a key figure sums up, the largest first. */
    public String rowsOf(BusinessSummary.KeyFigure figure) {
        boolean isValue = summary().isPriced() && Set.of("shipped", "diverted").contains(figure.id());
        return ROWS + "partner&sort=-" + figure.id() + (isValue ? "Value" : "");
    }

    public String rowOf(BusinessSummary.Dealer dealer) {
        return ROWS + "partner&q=" + URLEncoder.encode(dealer.name(), StandardCharsets.UTF_8);
    }

    public String chart(BusinessSummary shown) {
        Texts text = consolePageContext.text();
        JsonArrayBuilder datasets = JsonFactory.array();
        shown.series(text)
                .forEach(series -> datasets.add(JsonFactory.object()
                        .add("id", "year-" + series.id())
                        .add("stack", series.id())
                        .add("label", series.title())
                        .add("data", JsonFactory.array(series.amounts()))));
        return JsonFactory.object()
                .add("labels", JsonFactory.array(shown.monthNames(text)))
                .add("datasets", datasets)
                .build()
                .toString();
    }
}
