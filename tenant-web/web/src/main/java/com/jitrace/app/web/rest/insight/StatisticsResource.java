package com.jitrace.app.web.rest.insight;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.numbers.BookGrouping;
import com.jitrace.app.insight.numbers.BookPeriod;
import com.jitrace.app.insight.numbers.GoodsOverviewService;
import com.jitrace.app.insight.numbers.Measures;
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
import java.math.BigDecimal;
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
    private static final String USUAL_DAYS = "30";

    public record NumbersRow(
            @Schema(
                    description =
                            "The region, party, product id, or the day or month in your time zone; empty where it is not known")
            String key,

            @Schema(description = "Items in stock now, without opened ones")
            long stock,

            @Schema(description = "Items on the way now") long onTheWay,

            @Schema(description = "Those of them that are late")
            long late,

            @Schema(description = "Items sold or opened in the period, less buyers' returns")
            long sold,

            @Schema(description = "Consumers' checks in the period")
            long checks,

            @Schema(
                    description =
                            "Items that the brand sent to partners or sold itself; by holder, also those from other partners")
            long shipped,

            @Schema(description = "Only by holder: items that it sent to other partners")
            long passedOn,

            @Schema(description = "Items that partners sent back to the brand")
            long returned,

            @Schema(description = "Items whose hidden code was first used")
            long opened,

            @Schema(description = "The different items that were checked")
            long checked,

            @Schema(description = "Items checked outside the territory of a partner that is suspected of diversion")
            long diverted,

            @Schema(
                    description =
                            "Of what was shipped, less what was passed on or returned, at the products' present prices")
            BigDecimal shippedValue,

            @Schema(description = "Of the diverted items") BigDecimal divertedValue) {}

    @Inject
    private GoodsOverviewService goodsOverviewService;

    @GET
    @Operation(operationId = "getNumbers", summary = "Sum up stock, sales and checks")
    public List<NumbersRow> sums(
            @Parameter(description = "region, holder, product, day or month") @QueryParam("by") @DefaultValue("region")
                    String by,
            @Parameter(description = "The period: so many days up to today, at most 366")
                    @QueryParam("days")
                    @DefaultValue(USUAL_DAYS)
                    String days,
            @Parameter(description = "In place of days: so many calendar months up to the present one, at most 12")
                    @QueryParam("months")
                    @DefaultValue("")
                    String months,
            @Parameter(description = "Only the product with this id") @QueryParam("product") @DefaultValue("")
                    String product,
            @Parameter(description = "Only this country or region, like DE or DE-HH")
                    @QueryParam("place")
                    @DefaultValue("")
                    String place) {
        if (!days.equals(USUAL_DAYS) && !months.isEmpty()) {
            throw RequestValidation.refuse("FIELD_FORM", "Give either \"days\" or \"months\", not both.");
        }
        GoodsOverviewService.Cut cut = new GoodsOverviewService.Cut(
                months.isEmpty() ? upTo(DAYS_MAX, "days", days) : 0,
                months.isEmpty() ? 0 : upTo(BookPeriod.MONTHS_OF_A_YEAR, "months", months),
                new ProductId(product),
                place.toUpperCase(Locale.ROOT));
        return switch (by) {
            case "region" -> rows(goodsOverviewService.read(cut, BookGrouping.PLACE), region -> region);
            case "holder" -> rows(goodsOverviewService.read(cut, BookGrouping.PARTY), party -> party);
            case "day" -> rows(goodsOverviewService.read(cut, BookGrouping.DAY), day -> day);
            case "month" -> rows(goodsOverviewService.read(cut, BookGrouping.MONTH), month -> month);
            case "product" -> rows(goodsOverviewService.byProduct(cut), GoodsNameQueries.BatchProduct::id);
            default ->
                throw RequestValidation.refuse(
                        "FIELD_FORM", "The parameter \"by\" must be region, holder, product, day or month.");
        };
    }

    private static int upTo(int most, String parameter, String written) {
        int number = PageParameters.number(parameter, written, 1);
        if (number > most) {
            throw RequestValidation.refuse(
                    "FIELD_FORM", "The parameter \"" + parameter + "\" must be at most " + most + ".");
        }
        return number;
    }

    private static <K> List<NumbersRow> rows(Map<K, Measures> sums, Function<K, String> key) {
        return sums.entrySet().stream()
                .map(sum -> row(key.apply(sum.getKey()), sum.getValue()))
                .sorted(Comparator.comparing(NumbersRow::key))
                .toList();
    }

    private static NumbersRow row(String key, Measures sum) {
        return new NumbersRow(
                key,
                sum.stock(),
                sum.onTheWay(),
                sum.late(),
                sum.sold(),
                sum.checks(),
                sum.shipped(),
                sum.passedOn(),
                sum.returned(),
                sum.opened(),
                sum.checked(),
                sum.diverted(),
                sum.shippedValue(),
                sum.divertedValue());
    }
}
