package com.jitrace.app.insight.monthly;

import com.jitrace.app.channel.alert.AlertCounts;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.monthly.MonthlyReport.PartnerTrade;
import com.jitrace.app.insight.monthly.MonthlyReport.Scans;
import com.jitrace.app.insight.numbers.BookGrouping;
import com.jitrace.app.insight.numbers.BookPeriod;
import com.jitrace.app.insight.numbers.BookSelection;
import com.jitrace.app.insight.numbers.Measures;
import com.jitrace.app.insight.numbers.StockAndSalesBook;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;

/** Reads the figures of a month from the book of stock and sales, in the caller's transaction on the brand's database. */
@Dependent
class MonthlyReportReader {
    /** By country, product id and party. */
    record MonthSums(
            Scans total,
            Map<String, Scans> markets,
            Map<String, Scans> products,
            Map<String, PartnerTrade> partners,
            AlertCounts alerts) {}

    private final AlertRepository alertRepository;
    private final StockAndSalesBook book;

    @Inject
    MonthlyReportReader(AlertRepository alertRepository, StockAndSalesBook book) {
        this.alertRepository = alertRepository;
        this.book = book;
    }

    static long start(YearMonth month, ZoneId zone) {
        return month.atDay(1).atStartOfDay(zone).toInstant().toEpochMilli();
    }

    /** @param party the brand's */
    MonthSums sums(PartyId party, YearMonth month, ZoneId zone) {
        AlertCounts alerts = alertRepository.countsBetween(start(month, zone), start(month.plusMonths(1), zone));
        Map<String, PartnerTrade> partners = new HashMap<>();
        alerts.openedByPartner()
                .forEach((partner, cases) -> partners.put(partner, new PartnerTrade(Measures.NONE, cases)));
        book.read(
                        BookSelection.ofBrand(party, BookPeriod.ofMonths(1, month, zone), BookGrouping.PARTY),
                        StockAndSalesBook.Part.TRADE,
                        StockAndSalesBook.Part.DIVERSION)
                .forEach((partner, measures) -> partners.put(
                        partner,
                        new PartnerTrade(measures, alerts.openedByPartner().getOrDefault(partner, 0L))));
        Map<String, Scans> products = scans(party, month, zone, BookGrouping.PRODUCT);
        return new MonthSums(
                products.values().stream().reduce(Scans.NONE, Scans::plus),
                scans(party, month, zone, BookGrouping.COUNTRY),
                products,
                partners,
                alerts);
    }

    /** Goods are scanned long after they leave the brand, so one month's shipments would be no base for a rate. */
    private Map<String, Scans> scans(PartyId party, YearMonth month, ZoneId zone, BookGrouping by) {
        Map<String, Scans> scans = new HashMap<>();
        book.read(BookSelection.ofBrand(party, BookPeriod.ofMonths(1, month, zone), by), StockAndSalesBook.Part.CHECKS)
                .forEach((name, measures) -> scans.put(name, new Scans(measures.checks(), measures.checked(), 0)));
        book.read(
                        BookSelection.ofBrand(party, BookPeriod.ofMonths(BookPeriod.MONTHS_OF_A_YEAR, month, zone), by),
                        StockAndSalesBook.Part.TRADE)
                .forEach((name, measures) -> scans.merge(name, new Scans(0, 0, measures.netShipped()), Scans::plus));
        return scans;
    }
}
