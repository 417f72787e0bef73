package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.verification.VerdictResponse;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.UnresolvedPlaceInput;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.web.publicpage.VerdictJsonAnswers;
import com.jitrace.app.web.publicpage.VerdictQuery;
import com.jitrace.app.web.rest.OpenToUnknownFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** The verdict on a code for API clients, without sign-in. */
@Path("items/{gtin}/{serial}")
@Produces("application/json")
@ApplicationScoped
public class ItemVerdictsResource {

    @Schema(description = "A region, a division, the cities near a position, or a name; coordinates are not accepted")
    public record PlaceCheck(
            @Schema(description = "An ISO 3166-2 code like DE-HH")
            Optional<String> region,

            @Schema(description = "A prefecture, county or town, like CN-4405")
            Optional<String> division,

            @Schema(description = "In place of the others: up to 4 cities around a position, the nearest first")
            Optional<List<String>> near,

            @Schema(description = "Without the others: the name of one city, or a Chinese address")
            Optional<String> city)
            implements RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            if (sent.contains("near")) {
                return Set.of("region", "division", "city");
            }
            return sent.contains("region") || sent.contains("division") ? Set.of("city") : Set.of();
        }
    }

    @Inject
    private VerdictJsonAnswers verdictJsonAnswers;

    @Inject
    private HttpServletRequest http;

    /** A program may pass on the whole query of a label's address, such as GS1's attributes. */
    @GET
    @OpenToUnknownFields
    @Operation(operationId = "getVerdict", summary = "Get the verdict on a code, with its proof", description = """
            `region`, `division` (such as `CN-4405`) or `near` says where the consumer is. An unknown division is \
            refused with the code `DIVISION`. `product` has the current data, and `productAsReleased` those of the \
            release.

            - **MISMATCH** covers an unexpected [place](/manual/docs/protect/consumer-page.md#the-consumers-place), \
            goods that a receiver reported missing (`status.missing`), unsold goods from an [expired \
            lot](/manual/docs/trace/trade.md#lots) (`status.expired`), and goods that the brand has [marked as lost \
            or stolen](/manual/docs/protect/market.md) (`status.lost`). A part of a set or product has this state \
            too (`status.consumed`). Its page is blue, and names what it belongs to.
            - **OPENED** is an unsold item whose hidden code was used to [record its \
            opening](/manual/docs/protect/hidden-code.md#opened) (`status.opened`). A sold item stays SOLD and gains \
            that reason.
            - **SOLD** is blue unless the item has an owner, has expired, or its checks warn. The page shows the \
            checks since the sale (`checks.sinceSale` in the JSON), and says so if only the buyer recorded the sale.
            - **OPEN** is the normal first verdict for a good item, until the consumer gives a place. It also \
            appears when the record is over ten minutes old, a listed part is held or recalled, or the item's holder \
            has no valid authorisation (`status.partner-ended`). After a \
            [restore](/manual/docs/operate/backup.md#what-is-kept) it replaces MATCH while a warning may be missing \
            (`status.warnings-lost`, `status.records-lost`).
            - An item with a [registered owner](/manual/docs/protect/app.md) can be anywhere, so no place changes \
            its verdict. If the brand has announced a replacement for the owner's lost key, a warning appears below \
            the verdict. The JSON object `owner` has `key`, `entry`, `since`, `certificate`, `stolen`, `recovery`, \
            [`backing` and `disputed`](/manual/docs/protect/disputes.md).

            `sale` and each step of `journey` also have a `division` if their city is known. It is derived from \
            `region` and `city`, and only those two are covered by the proof. `region` and the arguments of \
            `reasons` are always ISO 3166 codes.

            **The reason for a code's history is the first of these that applies**

            | cause | reason | the page says |
            |---|---|---|
            | marked as copied | `history.copied` | red: the brand has found copies |
            | marked as shown in public | `history.public` | grey: the code proves nothing |
            | a [tester](/manual/docs/protect/market.md) | `history.tester` | blue: a tester, not for sale |
            | level red | `history.widespread` | red: the code proves nothing |
            | level amber, and attempts from 2 sources to register an already owned item | `history.second-claims` | \
            amber: several people had the hidden code |
            | level amber | `history.repeated` | amber: many people have checked it |
            | 10 checks since the sale, and a crowded day | `history.after-sale` | amber: the count since the sale |
            | 10 checks, or 6 since the sale; after an explanation, 35 new points | `history.often` | blue: checked \
            often |
            | an open medium or strong alert about the code, or \
            [reports](/manual/docs/protect/cases.md#consumers-reports) that two sources or a person back | \
            `history.under-review` | blue: the brand has an open question |
            | marked as explained | `history.explained` | the count, and that the brand knows why |
            | none of these | `history.quiet` | the count |

            A hold that only a supplier's notice has caused is no decision of the brand. The page then says that a \
            supplier has reported a possible fault, and the JSON has `suppliersNotice`.

            The JSON lists an item's parts in `inside`, with `name`, `pieces`, `firstBuiltIn`, `lastBuiltIn`, \
            `maker` (BRAND, SUPPLIER, BOTH, UNTOLD) and `condition` (IN_ORDER, HELD, RECALLED).

            For programs, a guessable serial has the state `UNKNOWN` with the reason `serial.guessable` and the list \
            `possibleRecalls`, or `RECALLED` if the whole product is. Without a GTIN, its page names only the brand.\
            """)
    @APIResponseSchema(value = VerdictResponse.class, responseCode = "200")
    public Response verdict(
            @BeanParam ItemPathParameters address,
            @QueryParam("region")
                    @Parameter(
                            description =
                                    "An ISO 3166-2 code like DE-HH, or a country like DE; adds the check of the place")
                    @Nullable
                    String region,
            @QueryParam("division") @Parameter(description = "A prefecture, county or town, like CN-4405") @Nullable
                    String division,
            @QueryParam("near")
                    @Parameter(
                            description =
                                    "In place of region and division: up to 4 cities around a position, with commas, the nearest first")
                    @Nullable
                    String near,
            @QueryParam("lang") @Parameter(description = "The headline's language, like fr or zh-CN") @Nullable
                    String language,
            @QueryParam("e")
                    @Parameter(description = "From the link of an NFC tap, with c; the pair counts once")
                    @Nullable
                    String data,
            @QueryParam("c") @Parameter(description = "The signature in the link of an NFC tap") @Nullable String mac) {
        address.refuseMalformedGtin();
        return answer(address, VerdictQuery.of(region, division, near, language, data, mac));
    }

    @POST
    @Path("checks")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "checkItemAtPlace", summary = "Get the verdict for a region or city", description = """
            **The reasons for a place**

            | the consumer is | reason | answer |
            |---|---|---|
            | where the item was last recorded or sold | `place.fits` | fits |
            | in the holder's territory | `place.market` | fits |
            | located in a city next to that territory | `place.neighbouring` | blue: on record, and usual |
            | anywhere in a region of which the territory has only some cities | `place.too-wide` | blue: on record; \
            asks for the city |
            | in a city of which the territory has only some counties | `place.county-needed` | blue: on record; \
            asks for the county |
            | outside that territory, but in the same country or one of the brand's markets | `place.other-region` | \
            blue: meant for another region |
            | anywhere else | `place.elsewhere` | blue: meant for another market |
            | far from an item in the stock of a brand that records shipments | `place.not-shipped` | blue: in doubt |
            | outside the markets of a brand that records no shipments | `place.nothing-recorded` | not compared |
            | anywhere, with a built-in part, a tester or lost goods | `place.anywhere` | not compared |
            | outside the city or region where the item was sold | `place.sold-elsewhere` | not compared, because \
            sold items can be posted or given away |\
            """)
    @APIResponseSchema(value = VerdictResponse.class, responseCode = "200")
    public Response check(@BeanParam ItemPathParameters address, PlaceCheck request) {
        address.refuseMalformedGtin();
        CheckLocation location = VerdictQuery.location(request.region(), request.division(), request.near())
                .orElseGet(() -> CheckLocation.named(area(RequestValidation.text(request.city(), "city"))));
        return answer(address, VerdictQuery.at(location));
    }

    private static String area(String city) {
        return new UnresolvedPlaceInput("", city)
                .area()
                .filter(area -> !Countries.known(area))
                .orElseGet(() -> region(city));
    }

    /** The region of a city, if all cities with this name are in one region. */
    private static String region(String city) {
        List<String> regions = Cities.called(city).stream()
                .map(Cities.City::region)
                .filter(region -> !region.isEmpty())
                .distinct()
                .toList();
        if (Cities.onlyRegion(city).isEmpty()) {
            throw RequestValidation.refuse(
                    "CITY",
                    regions.isEmpty()
                            ? "No city of this name is known; send \"region\" instead."
                            : "Cities of this name are in " + String.join(", ", regions)
                                    + "; send \"region\" instead.");
        }
        return regions.get(0);
    }

    private Response answer(ItemPathParameters address, VerdictQuery query) {
        String json = verdictJsonAnswers.json(http, address.namedGtin(), address.serial(), query);
        // bytes have a known length, so they are sent at once and not in chunks
        return Response.ok(json.getBytes(StandardCharsets.UTF_8)).build();
    }
}
