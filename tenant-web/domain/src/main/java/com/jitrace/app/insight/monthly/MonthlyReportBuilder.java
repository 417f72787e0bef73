package com.jitrace.app.insight.monthly;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertCounts;
import com.jitrace.app.channel.casework.CaseDecision;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.monthly.MonthlyReport.Diversion;
import com.jitrace.app.insight.monthly.MonthlyReport.Line;
import com.jitrace.app.insight.monthly.MonthlyReport.PartnerTrade;
import com.jitrace.app.insight.monthly.MonthlyReport.PlaceScans;
import com.jitrace.app.insight.monthly.MonthlyReport.Scans;
import com.jitrace.app.insight.numbers.BusinessSummary;
import com.jitrace.app.insight.numbers.BusinessSummaryReader;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.app.sync.projection.ReadModelRebuildRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the reports of a brand; the caller has checked the right to read them. */
@ApplicationScoped
class MonthlyReportBuilder {
    private static final Comparator<Scans> BY_CHECKS =
            Comparator.comparingLong(Scans::checks).thenComparingLong(Scans::supplied);
    private static final Comparator<PartnerTrade> BY_CASES = Comparator.comparingLong(PartnerTrade::cases)
            .thenComparingLong(trade -> trade.measures().shipped())
            .thenComparingLong(trade -> trade.measures().sold());

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final ReadModelQueries readModelQueries;
    private final ProjectionProgress progress;
    private final Clock clock;
    private final MonthChannelReader monthChannelReader;
    private final MonthlyReportReader monthlyReportReader;
    private final BusinessSummaryReader businessSummaryReader;
    private final ReadModelRebuildRepository readModelRebuildRepository;
    private final SiteFinder siteFinder;
    private final ProductRepository productRepository;

    @Inject
    MonthlyReportBuilder(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            ReadModelQueries readModelQueries,
            ProjectionProgress progress,
            Clock clock,
            MonthChannelReader monthChannelReader,
            MonthlyReportReader monthlyReportReader,
            BusinessSummaryReader businessSummaryReader,
            ReadModelRebuildRepository readModelRebuildRepository,
            SiteFinder siteFinder,
            ProductRepository productRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.readModelQueries = readModelQueries;
        this.progress = progress;
        this.clock = clock;
        this.monthChannelReader = monthChannelReader;
        this.monthlyReportReader = monthlyReportReader;
        this.businessSummaryReader = businessSummaryReader;
        this.readModelRebuildRepository = readModelRebuildRepository;
        this.siteFinder = siteFinder;
        this.productRepository = productRepository;
    }

    YearMonth thisMonth(OrganisationId brand) {
        return YearMonth.from(clock.instant().atZone(databases.readOnly(brand, siteFinder::zone)));
    }

    /** False while the read model is being rebuilt. */
    boolean hasAllRecords(OrganisationId brand) {
        long due = progress.of(brand).dueHeight();
        return databases.inTransaction(
                brand, () -> readModelQueries.cursor().height() >= due && !readModelRebuildRepository.isRequested());
    }

    MonthlyReport of(OrganisationId brand, YearMonth month, Texts text) {
        String name = organisationDirectory.find(brand).orElseThrow().name();
        Map<String, String> partnerNames = partnerLookup.all(brand).stream()
                .collect(Collectors.toMap(entry -> entry.party().value(), PartnerDirectoryEntry::name));
        PartyId party = organisationDirectory.brandParty(brand);
        BusinessSummary year = businessSummaryReader.read(brand, month);
        boolean complete = month.isBefore(thisMonth(brand));
        return databases.inTransaction(brand, () -> {
            ZoneId zone = siteFinder.zone();
            MonthlyReportReader.MonthSums now = monthlyReportReader.sums(party, month, zone);
            MonthlyReportReader.MonthSums before = monthlyReportReader.sums(party, month.minusMonths(1), zone);
            Map<String, String> countries = Stream.of(now, before)
                    .flatMap(sums -> sums.markets().keySet().stream())
                    .distinct()
                    .collect(Collectors.toMap(
                            code -> code,
                            code -> code.isEmpty()
                                    ? text.say("monthly.no-place")
                                    : Regions.name(code, text.language())));
            return new MonthlyReport(
                    name,
                    month,
                    zone,
                    complete,
                    year,
                    new Line<>(name, now.total(), before.total()),
                    lines(countries, now.markets(), before.markets(), Scans.NONE, BY_CHECKS),
                    lines(productRepository.namesById(), now.products(), before.products(), Scans.NONE, BY_CHECKS),
                    lines(partnerNames, now.partners(), before.partners(), PartnerTrade.NONE, BY_CASES),
                    cases(now.alerts(), before.alerts(), text),
                    channels(
                            monthChannelReader.sums(month, zone, now.partners(), text.language()),
                            monthChannelReader.sums(month.minusMonths(1), zone, before.partners(), text.language()),
                            partnerNames,
                            text));
        });
    }

    private static MonthlyReport.Channels channels(
            MonthChannelReader.ChannelSums now,
            MonthChannelReader.ChannelSums before,
            Map<String, String> partnerNames,
            Texts text) {
        return new MonthlyReport.Channels(
                places(now.regions(), before.regions(), text),
                places(now.cities(), before.cities(), text),
                lines(
                        partnerNames,
                        now.diversions(),
                        before.diversions(),
                        Diversion.NONE,
                        Comparator.comparingLong(Diversion::outside)));
    }

    private static List<Line<PlaceScans>> places(
            Map<String, PlaceScans> now, Map<String, PlaceScans> before, Texts text) {
        Map<String, String> names = Stream.concat(now.keySet().stream(), before.keySet().stream())
                .distinct()
                .collect(Collectors.toMap(code -> code, code -> Regions.name(code, text.language())));
        return lines(names, now, before, PlaceScans.NONE, Comparator.comparingLong(PlaceScans::checks));
    }

    private static <T> List<Line<T>> lines(
            Map<String, String> names, Map<String, T> now, Map<String, T> before, T none, Comparator<T> order) {
        return names.entrySet().stream()
                .map(one -> new Line<>(
                        one.getValue(), now.getOrDefault(one.getKey(), none), before.getOrDefault(one.getKey(), none)))
                .filter(line -> !line.now().equals(none) || !line.before().equals(none))
                .sorted(Comparator.comparing((Line<T> line) -> line.now(), order.reversed())
                        .thenComparing(Line::name))
                .toList();
    }

    private static List<Line<Long>> cases(AlertCounts now, AlertCounts before, Texts text) {
        List<Line<Long>> lines = new ArrayList<>();
        lines.add(new Line<>(text.say("monthly.new-cases"), now.opened(), before.opened()));
        lines.add(new Line<>(text.say("monthly.open-at-end"), now.openAtEnd(), before.openAtEnd()));
        Stream.concat(Stream.of(CaseDecision.values()).map(CaseDecision::name), Stream.of(Alert.ENDED))
                .forEach(decision -> lines.add(new Line<>(
                        text.say("monthly.closed", text.say("alert.decision." + decision)),
                        now.closedByDecision().getOrDefault(decision, 0L),
                        before.closedByDecision().getOrDefault(decision, 0L))));
        return lines;
    }
}
