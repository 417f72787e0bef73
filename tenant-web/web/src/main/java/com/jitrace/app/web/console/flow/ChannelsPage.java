package com.jitrace.app.web.console.flow;

import com.jitrace.app.channel.flow.ChannelMapFilter;
import com.jitrace.app.channel.flow.ChannelViewService;
import com.jitrace.app.channel.flow.CheckCounts;
import com.jitrace.app.channel.flow.DailyCheckTotals;
import com.jitrace.app.channel.flow.OutOfTerritoryGoodsFlow;
import com.jitrace.app.channel.flow.OutOfTerritoryItems;
import com.jitrace.app.channel.flow.PartnerDiversionRank;
import com.jitrace.app.channel.flow.PlaceCheckTotal;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The page Channels, for the period, product, partner and place in the address. */
@Named
@RequestScoped
public class ChannelsPage {
    private static final int LEADERS_MAX = 6;

    /** All that the page shows, read once for a request. */
    private record Sums(
            List<PlaceCheckTotal> places,
            List<OutOfTerritoryGoodsFlow> cityFlows,
            List<PartnerDiversionRank> leaders,
            List<DailyCheckTotals> days,
            OutOfTerritoryItems outside,
            Optional<ChannelMap> map,
            boolean oneCountry) {}

    private final ChannelViewService channelViewService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable Sums sums;
    private @Nullable List<?> rows;

    @Inject
    ChannelsPage(
            ChannelViewService channelViewService, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.channelViewService = channelViewService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    private Sums sums() {
        if (sums == null) {
            ChannelMapFilter filter = filter();
            List<PlaceCheckTotal> places = channelViewService.places(filter);
            List<OutOfTerritoryGoodsFlow> flows = channelViewService.cityFlows(filter);
            long countries = Stream.concat(
                            places.stream().map(PlaceCheckTotal::place),
                            flows.stream().map(OutOfTerritoryGoodsFlow::from))
                    .filter(place -> !place.isEmpty())
                    .map(MapViewport::country)
                    .distinct()
                    .count();
            sums = new Sums(
                    places,
                    flows,
                    channelViewService.leaders(filter, LEADERS_MAX),
                    channelViewService.days(filter),
                    channelViewService.outside(filter),
                    map(filter, places, flows),
                    countries == 1);
        }
        return sums;
    }

    private ChannelMapFilter filter() {
        return ChannelFilterParser.filter(pageAddress::text);
    }

    /** The map of one region shows its cities. */
    private Optional<ChannelMap> map(
            ChannelMapFilter filter, List<PlaceCheckTotal> places, List<OutOfTerritoryGoodsFlow> flows) {
        List<PlaceCheckTotal> cities = Regions.known(filter.place()) ? channelViewService.cities(filter) : List.of();
        return cities.isEmpty()
                ? MapDrawing.of(places, flows, consolePageContext.text())
                : MapDrawing.ofRegion(filter.place(), cities, flows, consolePageContext.text());
    }

    public CheckCounts checks() {
        return sums().days().stream().map(DailyCheckTotals::checks).reduce(CheckCounts.NONE, CheckCounts::plus);
    }

    public OutOfTerritoryItems outside() {
        return sums().outside();
    }

    /** The map, or nothing while no check has a place. */
    public List<ChannelMap> maps() {
        return sums().map().stream().toList();
    }

    /** The places with the most checks, for an installation that may show no map. */
    public List<PlaceCheckTotal> firstPlaces() {
        return sums().places().stream().limit(LEADERS_MAX).toList();
    }

    public List<PartnerDiversionRank> leaders() {
        return sums().leaders();
    }

    /** The width of a partner's bar. */
    public long percentOfFirst(PartnerDiversionRank rank) {
        return 100 * rank.trips() / sums().leaders().getFirst().trips();
    }

    public String trend() {
        return TrendChart.data(sums().days(), consolePageContext.text());
    }

    public String tab() {
        return ChannelFilterParser.table(pageAddress::text).id();
    }

    /** The rows of the chosen table. */
    public List<?> rows() {
        if (rows == null) {
            rows = switch (ChannelFilterParser.table(pageAddress::text)) {
                case PLACES -> sums().places();
                case CITIES -> channelViewService.cities(filter());
                case FLOWS -> channelViewService.flows(filter());
                case CITY_FLOWS -> sums().cityFlows();
                case PARTNERS -> channelViewService.partners(filter());
                case DAYS -> sums().days().reversed();
            };
        }
        return rows;
    }

    /** The address of a table's CSV file, with this page's filters and language. */
    public String export(String table) {
        return pageAddress.with("tab", table).replace("flows.xhtml", "flows-export") + "&lang="
                + consolePageContext.text().language().tag();
    }

    /** With its country, unless it is a region and all places on the page are in one country. */
    public String place(String code) {
        if (code.isEmpty()) {
            return consolePageContext.say("flows.no-place");
        }
        Language language = consolePageContext.text().language();
        return sums().oneCountry() && !AdministrativeDivisions.known(code)
                ? Regions.shortName(code, language)
                : Regions.name(code, language);
    }

    public String places(List<String> codes) {
        return codes.stream().map(this::place).collect(Collectors.joining(" · "));
    }

    /** Whether the chosen table counts checks. */
    public boolean isWithChecks() {
        return List.of("places", "cities", "days").contains(tab());
    }

    public boolean isWithFlows() {
        return List.of("flows", "city-flows").contains(tab());
    }
}
