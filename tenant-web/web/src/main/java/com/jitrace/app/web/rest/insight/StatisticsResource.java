package com.jitrace.app.web.rest.insight;

import com.jitrace.app.insight.numbers.GoodsOverviewQueries;
import com.jitrace.app.insight.numbers.StockCounts;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** Sums of goods, sales and checks. */
@Path("numbers")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class StatisticsResource {
    private static final int DAYS_MAX = 366;

    public record NumbersRow(
            @Schema(description = "The region, party, day (UTC) or product id; empty where it is not known")
            String key,

            @Schema(description = "Items in stock now") long stock,
            @Schema(description = "Items on the way now") long onTheWay,

            @Schema(description = "Those of them that are late")
            long late,

            @Schema(description = "Items sold in the period")
            long sold,

            @Schema(description = "Consumers' checks in the period")
            long checks) {}

    @Inject
    private GoodsOverviewQueries goodsOverviewQueries;

    @GET
    @Operation(operationId = "getNumbers", summary = "Sum up stock, sales and checks")
    public List<NumbersRow> sums(
            @Parameter(description = "region, holder, day or product") @QueryParam("by") @DefaultValue("region")
                    String by,
            @Parameter(description = "The period: so many days up to today, at most 366")
                    @QueryParam("days")
                    @DefaultValue("30")
                    String days,
            @Parameter(description = "Only the product with this id") @QueryParam("product") @DefaultValue("")
                    String product,
            @Parameter(description = "Only this country or region, like DE or DE-HH")
                    @QueryParam("place")
                    @DefaultValue("")
                    String place) {
        int period = PageParameters.number("days", days, 1);
        if (period > DAYS_MAX) {
            throw RequestValidation.refuse("FIELD_FORM", "The parameter \"days\" must be at most " + DAYS_MAX + ".");
        }
        GoodsOverviewQueries.Cut cut = new GoodsOverviewQueries.Cut(period, product, place.toUpperCase(Locale.ROOT));
        return switch (by) {
            case "region" -> rows(goodsOverviewQueries.byRegion(cut), region -> region);
            case "holder" -> rows(goodsOverviewQueries.byHolder(cut), party -> party);
            case "day" -> rows(goodsOverviewQueries.byDay(cut), LocalDate::toString);
            case "product" -> rows(goodsOverviewQueries.byProduct(cut), GoodsNameQueries.BatchProduct::id);
            default ->
                throw RequestValidation.refuse(
                        "FIELD_FORM", "The parameter \"by\" must be region, holder, day or product.");
        };
    }

    private static <K> List<NumbersRow> rows(Map<K, StockCounts> sums, Function<K, String> key) {
        return sums.entrySet().stream()
                .map(sum -> row(key.apply(sum.getKey()), sum.getValue()))
                .sorted(Comparator.comparing(NumbersRow::key))
                .toList();
    }

    private static NumbersRow row(String key, StockCounts sum) {
        return new NumbersRow(key, sum.stock(), sum.onTheWay(), sum.late(), sum.sold(), sum.checks());
    }
}
