package com.jitrace.app.channel.flow;

import com.jitrace.app.consumer.scananalysis.ItemCheckRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Reads where the signed-in brand's goods are checked. The sums are in the brand's own database, so no partner can reach them. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class ChannelViewService {

    /** A product or partner that has checks. */
    public record Subject(String id, String name) {}

    /** What a filter can be set to. */
    public record Choices(List<Subject> products, List<Subject> partners, List<String> places) {}

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final ChannelFilterOptionQueries channelFilterOptionQueries;
    private final FilteredCheckTotalQueries filteredCheckTotalQueries;
    private final ItemCheckRepository itemCheckRepository;

    @Inject
    ChannelViewService(
            Databases databases,
            CurrentUser user,
            Clock clock,
            ChannelFilterOptionQueries channelFilterOptionQueries,
            FilteredCheckTotalQueries filteredCheckTotalQueries,
            ItemCheckRepository itemCheckRepository) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.channelFilterOptionQueries = channelFilterOptionQueries;
        this.filteredCheckTotalQueries = filteredCheckTotalQueries;
        this.itemCheckRepository = itemCheckRepository;
    }

    /** The place with the most checks first. */
    public List<PlaceCheckTotal> places(ChannelMapFilter filter) {
        return read(filter, filteredCheckTotalQueries::places);
    }

    /** Returns the sums of the checks whose city is known, the city with the most checks first. */
    public List<PlaceCheckTotal> cities(ChannelMapFilter filter) {
        return read(filter, filteredCheckTotalQueries::cities);
    }

    /** Like {@link #flows}, with a city at each end where it is known. */
    public List<OutOfTerritoryGoodsFlow> cityFlows(ChannelMapFilter filter) {
        return read(filter, filteredCheckTotalQueries::cityFlows);
    }

    /** Between regions, the flow with the most items first. */
    public List<OutOfTerritoryGoodsFlow> flows(ChannelMapFilter filter) {
        return read(filter, filteredCheckTotalQueries::flows);
    }

    /** The partners that are suspected of diversion, the one with most cases and loose items outside its territory first. */
    public List<PartnerDiversionRank> partners(ChannelMapFilter filter) {
        return read(filter, filteredCheckTotalQueries::partners);
    }

    /** The first so many of {@link #partners}, which takes less time. */
    public List<PartnerDiversionRank> leaders(ChannelMapFilter filter, int rowsMax) {
        return read(filter, selection -> filteredCheckTotalQueries.leaders(selection, rowsMax));
    }

    /** Each day of the period, the oldest first. */
    public List<DailyCheckTotals> days(ChannelMapFilter filter) {
        return read(filter, filteredCheckTotalQueries::days);
    }

    /** An item that was checked at several places counts once. */
    public OutOfTerritoryItems outside(ChannelMapFilter filter) {
        return read(filter, filteredCheckTotalQueries::allOutside);
    }

    /** The filter's own product and partner come first, so that they are among a long list's choices. */
    public Choices choices(ChannelMapFilter filter) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> new Choices(
                        channelFilterOptionQueries.checkedProducts(
                                filter.product().value()),
                        channelFilterOptionQueries.sightedPartners(filter.partner()),
                        itemCheckRepository.places().stream()
                                .filter(place -> !place.isEmpty())
                                .toList()));
    }

    private <T> T read(ChannelMapFilter filter, Function<FilteredCheckTotalQueries.Selection, T> query) {
        long today = Duration.ofMillis(clock.millis()).toDays();
        return databases.inTransaction(
                user.required().organisation(), () -> query.apply(filteredCheckTotalQueries.untilToday(filter, today)));
    }
}
