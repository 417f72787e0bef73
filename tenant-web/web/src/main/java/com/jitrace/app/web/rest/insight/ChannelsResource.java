package com.jitrace.app.web.rest.insight;

import com.jitrace.app.channel.flow.ChannelMapFilter;
import com.jitrace.app.channel.flow.ChannelViewService;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** Where the brand's goods are checked, and which have left their partner's territory. */
@Path("channels")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class ChannelsResource {
    private static final String OUTSIDE = "Unsold items that were checked outside their partner's territory";
    private static final String OUTSIDE_GUESSED = "Those of them whose place is only a guess";
    private static final String FROM = "The region or country of the items' partner; empty if the record names none";
    private static final String CHECKS = "All checks; with a partner, one for each of its unsold items and place";
    private static final String NAMED = "Checks whose place the consumer named";
    private static final String GUESSED = "Checks whose place was guessed from the address";

    /** The parameters that all sums take. */
    public static class ChannelParameters {
        @Parameter(description = "The period: so many days up to today, at most 366")
        @QueryParam("days")
        @DefaultValue("30")
        String days = "";

        @Parameter(description = "Only the product with this id")
        @QueryParam("product")
        @DefaultValue("")
        String product = "";

        @Parameter(description = "Only items that this party held")
        @QueryParam("partner")
        @DefaultValue("")
        String partner = "";

        @Parameter(description = "Only checks in this country or region, like CN or CN-GD")
        @QueryParam("place")
        @DefaultValue("")
        String place = "";

        ChannelMapFilter filter() {
            int period = PageParameters.number("days", days, 1);
            if (period > ChannelMapFilter.DAYS_MAX) {
                throw RequestValidation.refuse(
                        "FIELD_FORM", "The parameter \"days\" must be at most " + ChannelMapFilter.DAYS_MAX + ".");
            }
            return new ChannelMapFilter(period, new ProductId(product), partner, place);
        }
    }

    public record ChannelPlaceRow(
            @Schema(description = "ISO 3166-2; empty for checks without a place")
            String place,

            @Schema(description = CHECKS) long checks,
            @Schema(description = NAMED) long named,
            @Schema(description = GUESSED) long guessed,
            @Schema(description = OUTSIDE) long outside,
            @Schema(description = OUTSIDE_GUESSED) long outsideGuessed) {}

    public record ChannelCityRow(
            @Schema(description = "ISO 3166-2") String place,

            @Schema(description = "The city, like CN-4403; empty if the region is itself a city, like CN-BJ")
            String division,

            @Schema(description = "In the language of the request")
            String name,

            @Schema(description = CHECKS) long checks,
            @Schema(description = OUTSIDE) long outside) {}

    public record ChannelCityFlowRow(
            @Schema(description = FROM) String from,

            @Schema(description = "The city in that region, or empty")
            String fromDivision,

            @Schema(description = "The region where they were checked")
            String to,

            @Schema(description = "The city or county in that region, or empty")
            String toDivision,

            @Schema(description = OUTSIDE) long outside,
            @Schema(description = OUTSIDE_GUESSED) long outsideGuessed) {}

    public record ChannelFlowRow(
            @Schema(description = FROM) String from,

            @Schema(description = "The region where they were checked")
            String to,

            @Schema(description = OUTSIDE) long outside,
            @Schema(description = OUTSIDE_GUESSED) long outsideGuessed) {}

    public record ChannelPartnerRow(
            String party,
            String name,
            @Schema(description = OUTSIDE) long outside,
            @Schema(description = OUTSIDE_GUESSED) long outsideGuessed,

            @Schema(description = "Its unsold items that were checked with a place, anywhere")
            long placedItems,

            @Schema(description = "Up to three regions outside its territory, the one with most items first")
            List<String> topPlaces,

            @Schema(description = "The same with cities like CN-4403, where they are known")
            List<String> topAreas,

            long openAlerts) {}

    public record ChannelDayRow(
            @Schema(description = "Like 2026-03-31, UTC") String day,
            @Schema(description = CHECKS) long checks,
            @Schema(description = NAMED) long named,
            @Schema(description = GUESSED) long guessed,
            @Schema(description = OUTSIDE) long outside,
            @Schema(description = OUTSIDE_GUESSED) long outsideGuessed) {}

    @Inject
    private ChannelViewService channelViewService;

    @GET
    @Path("places")
    @Operation(operationId = "getChannelPlaces", summary = "Sum up checks by region")
    public List<ChannelPlaceRow> places(@BeanParam ChannelParameters asked) {
        return channelViewService.places(asked.filter()).stream()
                .map(sum -> new ChannelPlaceRow(
                        sum.place(),
                        sum.checks().all(),
                        sum.checks().named(),
                        sum.checks().guessed(),
                        sum.outside().items(),
                        sum.outside().guessed()))
                .toList();
    }

    @GET
    @Path("cities")
    @Operation(operationId = "getChannelCities", summary = "Sum up checks by city")
    public List<ChannelCityRow> cities(@BeanParam ChannelParameters asked, @BeanParam ResponseLanguage language) {
        return channelViewService.cities(asked.filter()).stream()
                .map(sum -> new ChannelCityRow(
                        AreaHierarchy.region(sum.place()),
                        division(sum.place()),
                        Regions.name(sum.place(), language.chosen()),
                        sum.checks().all(),
                        sum.outside().items()))
                .toList();
    }

    @GET
    @Path("city-flows")
    @Operation(operationId = "getChannelCityFlows", summary = "Sum up diverted items by route between cities")
    public List<ChannelCityFlowRow> cityFlows(@BeanParam ChannelParameters asked) {
        return channelViewService.cityFlows(asked.filter()).stream()
                .map(flow -> new ChannelCityFlowRow(
                        AreaHierarchy.region(flow.from()),
                        division(flow.from()),
                        AreaHierarchy.region(flow.to()),
                        division(flow.to()),
                        flow.outside().items(),
                        flow.outside().guessed()))
                .toList();
    }

    private static String division(String area) {
        return AdministrativeDivisions.known(area) ? area : "";
    }

    @GET
    @Path("flows")
    @Operation(operationId = "getChannelFlows", summary = "Sum up diverted items by route")
    public List<ChannelFlowRow> flows(@BeanParam ChannelParameters asked) {
        return channelViewService.flows(asked.filter()).stream()
                .map(flow -> new ChannelFlowRow(
                        flow.from(),
                        flow.to(),
                        flow.outside().items(),
                        flow.outside().guessed()))
                .toList();
    }

    @GET
    @Path("partners")
    @Operation(
            operationId = "getChannelPartners",
            summary = "Rank partners by diverted items",
            description = "In the order, the items of one case count once.")
    public List<ChannelPartnerRow> partners(@BeanParam ChannelParameters asked) {
        return channelViewService.partners(asked.filter()).stream()
                .map(rank -> new ChannelPartnerRow(
                        rank.party(),
                        rank.name(),
                        rank.outside().items(),
                        rank.outside().guessed(),
                        rank.placedItems(),
                        rank.topPlaces(),
                        rank.topAreas(),
                        rank.openAlerts()))
                .toList();
    }

    @GET
    @Path("days")
    @Operation(operationId = "getChannelDays", summary = "Sum up checks by day")
    public List<ChannelDayRow> days(@BeanParam ChannelParameters asked) {
        return channelViewService.days(asked.filter()).stream()
                .map(sum -> new ChannelDayRow(
                        sum.day().toString(),
                        sum.checks().all(),
                        sum.checks().named(),
                        sum.checks().guessed(),
                        sum.outside().items(),
                        sum.outside().guessed()))
                .toList();
    }
}
