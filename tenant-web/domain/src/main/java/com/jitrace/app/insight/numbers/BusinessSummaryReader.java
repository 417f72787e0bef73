package com.jitrace.app.insight.numbers;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.ReadModelRebuildRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Makes a {@link BusinessSummary}; the caller has checked the right to read it. */
@ApplicationScoped
public class BusinessSummaryReader {
    static final int DEALERS_MAX = 3;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final StockAndSalesBook book;
    private final SiteFinder siteFinder;
    private final ProductRepository productRepository;
    private final ReadModelRebuildRepository readModelRebuildRepository;

    @Inject
    BusinessSummaryReader(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            StockAndSalesBook book,
            SiteFinder siteFinder,
            ProductRepository productRepository,
            ReadModelRebuildRepository readModelRebuildRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.book = book;
        this.siteFinder = siteFinder;
        this.productRepository = productRepository;
        this.readModelRebuildRepository = readModelRebuildRepository;
    }

    /** Of the twelve months up to this one. */
    public BusinessSummary read(OrganisationId brand, YearMonth last) {
        PartyId party = organisationDirectory.brandParty(brand);
        PartnerDirectory partners = partnerLookup.directory(brand);
        return databases.readOnly(brand, () -> {
            BookPeriod year = BookPeriod.ofMonths(BookPeriod.MONTHS_OF_A_YEAR, last, siteFinder.zone());
            Map<String, Measures> months = book.read(
                    BookSelection.ofBrand(party, year, BookGrouping.MONTH),
                    StockAndSalesBook.Part.TRADE,
                    StockAndSalesBook.Part.DIVERSION);
            Measures stock = book.read(
                            BookSelection.ofBrand(party, year, BookGrouping.TOTAL), StockAndSalesBook.Part.STOCK)
                    .getOrDefault("", Measures.NONE);
            List<BusinessSummary.Dealer> dealers = book
                    .read(
                            BookSelection.ofBrand(party, year, BookGrouping.PARTY),
                            StockAndSalesBook.Part.TRADE,
                            StockAndSalesBook.Part.DIVERSION)
                    .entrySet()
                    .stream()
                    .flatMap(row -> partners
                            .find(new PartyId(row.getKey()))
                            .map(one -> new BusinessSummary.Dealer(one.party(), one.name(), row.getValue()))
                            .stream())
                    .sorted(Comparator.comparing(BusinessSummary.Dealer::name))
                    .toList();
            List<BusinessSummary.Dealer> best = best(dealers);
            return new BusinessSummary(
                    months.values().stream().reduce(stock, Measures::plus),
                    year.starts(BookGrouping.MONTH).stream()
                            .map(YearMonth::from)
                            .map(month -> new BusinessSummary.Month(
                                    month, months.getOrDefault(month.toString(), Measures.NONE)))
                            .toList(),
                    best,
                    worst(dealers, best),
                    productRepository.currency(ProductId.NONE),
                    !readModelRebuildRepository.isRequested());
        });
    }

    private static List<BusinessSummary.Dealer> best(List<BusinessSummary.Dealer> dealers) {
        return dealers.stream()
                .filter(dealer ->
                        dealer.measures().sold() > 0 && dealer.measures().diverted() == 0)
                .sorted(Comparator.comparingLong(dealer -> -dealer.measures().sold()))
                .limit(DEALERS_MAX)
                .toList();
    }

    /** A small dealer's share is mostly chance, so only the larger half is judged by it. */
    private static List<BusinessSummary.Dealer> worst(
            List<BusinessSummary.Dealer> dealers, List<BusinessSummary.Dealer> best) {
        long[] sizes = dealers.stream()
                .mapToLong(dealer -> dealer.measures().netShipped())
                .filter(items -> items > 0)
                .sorted()
                .toArray();
        long median = sizes.length == 0 ? 1 : sizes[(sizes.length - 1) / 2];
        return dealers.stream()
                .filter(dealer -> dealer.measures().diverted() > 0
                        || (dealer.measures().netShipped() >= median && !best.contains(dealer)))
                .sorted(Comparator.comparingLong((BusinessSummary.Dealer dealer) ->
                                -dealer.measures().diverted())
                        .thenComparingDouble(
                                dealer -> (double) dealer.measures().sold()
                                        / Math.max(1, dealer.measures().netShipped()))
                        .thenComparingLong(dealer -> -dealer.measures().netShipped()))
                .limit(DEALERS_MAX)
                .toList();
    }
}
