package com.jitrace.app.insight.numbers;

import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the book of stock and sales for the signed-in organisation, and the checks of its own items. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class GoodsOverviewService {
    private static final int CHECKS_MIN = 2;
    private static final int OFTEN_CHECKED_MAX = 10;

    /**
     * What is summed up.
     *
     * @param days up to today, in the organisation's zone; 0 if {@code months} tells the period
     * @param months calendar months up to the present one
     * @param product its id, or ""
     * @param place ISO 3166 country or region, or ""
     */
    public record Cut(int days, int months, ProductId product, String place) {
        public Cut(int days, ProductId product, String place) {
            this(days, 0, product, place);
        }
    }

    /** An item with all its checks so far; the index counts from 0. */
    public record CheckedItem(BatchRef ref, int index, int checks, int regions) {}

    private final Databases databases;
    private final GoodsNameQueries goodsNameQueries;
    private final CurrentUser user;
    private final Clock clock;
    private final CheckHistoryRepository checkHistoryRepository;
    private final StockAndSalesBook book;
    private final BusinessSummaryReader businessSummaryReader;
    private final SiteFinder siteFinder;
    private final CheckMeasureQueries checkMeasureQueries;

    @Inject
    GoodsOverviewService(
            Databases databases,
            GoodsNameQueries goodsNameQueries,
            CurrentUser user,
            Clock clock,
            CheckHistoryRepository checkHistoryRepository,
            StockAndSalesBook book,
            BusinessSummaryReader businessSummaryReader,
            SiteFinder siteFinder,
            CheckMeasureQueries checkMeasureQueries) {
        this.databases = databases;
        this.goodsNameQueries = goodsNameQueries;
        this.user = user;
        this.clock = clock;
        this.checkHistoryRepository = checkHistoryRepository;
        this.book = book;
        this.businessSummaryReader = businessSummaryReader;
        this.siteFinder = siteFinder;
        this.checkMeasureQueries = checkMeasureQueries;
    }

    /** Sums up the twelve months up to the present one. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public BusinessSummary summary() {
        return businessSummaryReader.read(
                user.required().organisation(), YearMonth.from(clock.instant().atZone(zone())));
    }

    /** All measures, in rows with the names that {@link BookGrouping} describes. */
    public Map<String, Measures> read(Cut cut, BookGrouping by) {
        ZoneId zone = zone();
        LocalDate today = LocalDate.ofInstant(clock.instant(), zone);
        BookSelection selection = new BookSelection(
                goodsNameQueries.ownParties(),
                cut.days() > 0
                        ? BookPeriod.ofDays(cut.days(), today, zone)
                        : BookPeriod.ofMonths(cut.months(), YearMonth.from(today), zone),
                by,
                cut.product().isEmpty()
                        ? BookSelection.Goods.ALL
                        : new BookSelection.Goods(cut.product(), goodsNameQueries.batchesOfOtherBrands(cut.product())),
                cut.place(),
                Optional.empty());
        return databases.readOnly(
                user.required().organisation(), () -> book.read(selection, StockAndSalesBook.Part.values()));
    }

    public Map<GoodsNameQueries.BatchProduct, Measures> byProduct(Cut cut) {
        Map<String, Measures> sums = read(cut, BookGrouping.PRODUCT);
        Map<String, GoodsNameQueries.BatchProduct> products = new HashMap<>(goodsNameQueries.ownProducts());
        products.putAll(goodsNameQueries.products(sums.keySet().stream()
                .filter(key -> !products.containsKey(key))
                .map(BatchRef::new)
                .toList()));
        return sums.entrySet().stream()
                .filter(sum -> products.containsKey(sum.getKey()))
                .collect(Collectors.toMap(
                        sum -> Objects.requireNonNull(products.get(sum.getKey())),
                        Map.Entry::getValue,
                        Measures::plus));
    }

    private ZoneId zone() {
        return databases.readOnly(user.required().organisation(), siteFinder::zone);
    }

    /** Returns the brand's items with the most checks, of one product or of all (""). */
    public List<CheckedItem> oftenChecked(ProductId product) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> checkMeasureQueries.oftenChecked(product, CHECKS_MIN, OFTEN_CHECKED_MAX));
    }

    /** The checks of an item; none unless it is the signed-in brand's. */
    public CheckHistory checksOf(BatchRef ref, int index) {
        return databases.inTransaction(
                user.required().organisation(), () -> checkHistoryRepository.of(ref, index, clock.millis()));
    }
}
