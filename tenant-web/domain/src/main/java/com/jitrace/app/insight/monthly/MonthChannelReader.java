package com.jitrace.app.insight.monthly;

import com.jitrace.app.channel.flow.ChannelMapFilter;
import com.jitrace.app.channel.flow.FilteredCheckTotalQueries;
import com.jitrace.app.channel.flow.PartnerDiversionRank;
import com.jitrace.app.channel.flow.PlaceCheckTotal;
import com.jitrace.app.consumer.scananalysis.MonthlyCheckCount;
import com.jitrace.app.consumer.scananalysis.MonthlyCheckQueries;
import com.jitrace.app.consumer.unsealing.OpenedItemRepository;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.monthly.MonthlyReport.Diversion;
import com.jitrace.app.insight.monthly.MonthlyReport.PlaceScans;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads a month's figures by region, city and suspected partner, in the caller's transaction on the brand's database. */
@Dependent
class MonthChannelReader {

    /** By the code of the place, and by party. */
    record ChannelSums(
            Map<String, PlaceScans> regions, Map<String, PlaceScans> cities, Map<String, Diversion> diversions) {}

    private final FilteredCheckTotalQueries filteredCheckTotalQueries;
    private final MonthlyCheckQueries monthlyCheckQueries;
    private final OpenedItemRepository openedItemRepository;

    @Inject
    MonthChannelReader(
            FilteredCheckTotalQueries filteredCheckTotalQueries,
            MonthlyCheckQueries monthlyCheckQueries,
            OpenedItemRepository openedItemRepository) {
        this.filteredCheckTotalQueries = filteredCheckTotalQueries;
        this.monthlyCheckQueries = monthlyCheckQueries;
        this.openedItemRepository = openedItemRepository;
    }

    /** @param partners their figures in the book, whose count of diverted items the report has everywhere */
    ChannelSums sums(
            YearMonth month, ZoneId zone, Map<String, MonthlyReport.PartnerTrade> partners, Language language) {
        FilteredCheckTotalQueries.Selection selection = FilteredCheckTotalQueries.Selection.endingOn(
                new ChannelMapFilter(month.lengthOfMonth(), ProductId.NONE, "", ""),
                month.atEndOfMonth().toEpochDay());
        Map<String, PlaceScans> regions =
                sums(monthlyCheckQueries.byRegion(month), filteredCheckTotalQueries.places(selection));
        Map<String, Long> opened = openedItemRepository.countsByArea(
                MonthlyReportReader.start(month, zone), MonthlyReportReader.start(month.plusMonths(1), zone));
        opened.forEach((area, items) ->
                regions.merge(AreaHierarchy.region(area), PlaceScans.ofOpened(items), PlaceScans::plus));
        regions.keySet().removeIf(place -> !Regions.known(place));
        Map<String, PlaceScans> cities =
                sums(monthlyCheckQueries.byCity(month), filteredCheckTotalQueries.cities(selection));
        opened.keySet().stream()
                .filter(AdministrativeDivisions::known)
                .forEach(city ->
                        cities.merge(city, PlaceScans.ofOpened(opened.getOrDefault(city, 0L)), PlaceScans::plus));
        regions.keySet().stream()
                .filter(AdministrativeDivisions::isCity)
                .forEach(city -> cities.put(city, regions.get(city)));
        return new ChannelSums(
                regions,
                cities,
                filteredCheckTotalQueries.partners(selection).stream()
                        .collect(Collectors.toMap(
                                PartnerDiversionRank::party,
                                rank -> diversion(
                                        rank,
                                        partners.getOrDefault(rank.party(), MonthlyReport.PartnerTrade.NONE)
                                                .measures()
                                                .diverted(),
                                        language))));
    }

    private static Map<String, PlaceScans> sums(List<MonthlyCheckCount> checks, List<PlaceCheckTotal> outside) {
        Map<String, PlaceScans> sums = new HashMap<>();
        checks.forEach(one -> sums.put(one.name(), new PlaceScans(one.checks(), one.items(), 0)));
        outside.forEach(one ->
                sums.merge(one.place(), new PlaceScans(0, 0, one.outside().items()), PlaceScans::plus));
        return sums;
    }

    private static Diversion diversion(PartnerDiversionRank rank, long diverted, Language language) {
        return new Diversion(
                diverted,
                rank.percent(),
                rank.topAreas().stream()
                        .map(area -> Regions.name(area, language))
                        .toList());
    }
}
