package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/** Collects checks for the sums by item, day and place, and writes many with one statement, in the caller's transaction. */
final class CheckBulkWriteRepository {
    /** Days with checks of single items are kept this long: a year for the dry run, and a month for its first scores. */
    static final int KEPT_DAYS = 400;

    private static final int FORGOTTEN_ROWS_MAX = 1_000;

    /** A named region, a guessed one, or none. */
    private record Place(String region, boolean guessed) {}

    private final List<List<?>> itemDays = new ArrayList<>();
    private final List<List<?>> itemCities = new ArrayList<>();
    private final List<List<?>> items = new ArrayList<>();
    private final List<List<?>> days = new ArrayList<>();
    private final List<List<?>> sightings = new ArrayList<>();

    private final Set<SuspiciousCheckEvent> sighted = new LinkedHashSet<>();
    private final Set<CheckHistoryRepository.Item> outside = new LinkedHashSet<>();
    private final ChannelMapTotalsRepository sums;
    private final Instant now;
    private final Session session;
    private final SiteFinder siteFinder;
    private @Nullable ZoneId zone;

    CheckBulkWriteRepository(
            ChannelMapTotalsRepository.Factory channelSumRepositoryFactory,
            SiteFinder siteFinder,
            Session session,
            Instant now) {
        this.siteFinder = siteFinder;
        this.session = session;
        this.sums = channelSumRepositoryFactory.create();
        this.now = now;
    }

    /** 1 if the brand's own month is another than that of UTC, else 0. A check carries no time of day, but is stored within moments. */
    private int inOtherMonth(CountedCheck check) {
        LocalDate day = LocalDate.ofEpochDay(check.epochDay());
        if (day.getDayOfMonth() > 1 && day.getDayOfMonth() < day.lengthOfMonth()) {
            return 0;
        }
        if (zone == null) {
            zone = siteFinder.zone();
        }
        long start = Duration.ofDays(check.epochDay()).toMillis();
        Instant at = Instant.ofEpochMilli(
                Math.clamp(now.toEpochMilli(), start, start + Duration.ofDays(1).toMillis() - 1));
        return at.atZone(zone).getMonth() == day.getMonth() ? 0 : 1;
    }

    /**
     * Returns the sighting, if it has a concern.
     *
     * @param showsItem whether the check tells where the item is
     */
    Optional<SuspiciousCheckEvent> add(CountedCheck check, int sourceHash, boolean showsItem) {
        Place unnamed = new Place(check.guessedRegion(), !check.guessedRegion().isEmpty());
        String named = check.addition().region();
        Place place = named.isEmpty() ? unnamed : new Place(named, false);
        if (check.addition() instanceof CheckCountIncrement.HiddenCode typed) {
            int wrong = typed == CheckCountIncrement.HiddenCode.WRONG ? 1 : 0;
            addToItemDay(check, place, 0, wrong, 1 - wrong);
            return Optional.empty();
        }
        if (check.addition() instanceof CheckCountIncrement.Placed) {
            takeBack(check, sourceHash, unnamed);
        } else if (check.addition() instanceof CheckCountIncrement.Corrected corrected) {
            takeBack(check, sourceHash, new Place(RepeatedLoadFilter.regionOf(corrected.before()), false));
            takeBackCity(check, corrected.before());
        }
        CheckedItem item = check.item();
        addToItemDay(check, place, 1, 0, 0);
        addToItemCity(check);
        items.add(List.of(
                item.ref(), item.index(), item.stage(), place.guessed() ? "" : place.region(), 1, check.month()));
        days.add(List.of(check.epochDay(), item.productId(), place.region(), 1, place.guessed() ? 1 : 0));
        sums.count(
                new ChannelMapTotalChanges.Checks(
                        Math.toIntExact(check.epochDay()), place.region(), 1, place.guessed() ? 1 : 0),
                1);
        Optional<SuspiciousCheckEvent> sighting =
                showsItem && item.isInChannel() ? sight(check, sourceHash, place) : Optional.empty();
        sighting.ifPresent(sighted::add);
        return sighting;
    }

    /** All that {@link #add} has returned, each once. */
    List<SuspiciousCheckEvent> sighted() {
        return List.copyOf(sighted);
    }

    /** Removes the check that was counted before its consumer named a place, or corrected it. */
    private void takeBack(CountedCheck check, int sourceHash, Place place) {
        flush();
        CheckedItem item = check.item();
        Sql ofItem = Sql.of("ref = ? AND item_index = ?", item.ref(), item.index());
        Sql there = Sql.of("epoch_day = ? AND place = ?", check.epochDay(), place.region());
        Sql oneLess = Sql.of("checks = GREATEST(0, checks - 1)");
        Sql.of(
                        "UPDATE item_check_day SET ?, in_other_month = LEAST(checks, GREATEST(0, in_other_month - ?)) WHERE ? AND ? AND stage = ? AND guessed = ?",
                        oneLess,
                        inOtherMonth(check),
                        ofItem,
                        there,
                        item.stage(),
                        place.guessed())
                .execute(session);
        Sql.of(
                        "UPDATE item_check SET ? WHERE ? AND stage = ? AND region = ?",
                        oneLess,
                        ofItem,
                        item.stage(),
                        place.guessed() ? "" : place.region())
                .execute(session);
        Sql ofDay = Sql.of("? AND product_id = ?", there, item.productId());
        sums.changeChecks(
                ofDay,
                () -> Sql.of(
                                "UPDATE check_day SET ?, guessed = LEAST(checks, GREATEST(0, guessed - ?)) WHERE ?",
                                oneLess,
                                place.guessed() ? 1 : 0,
                                ofDay)
                        .execute(session));
        sums.willChange(List.of(new CheckHistoryRepository.Item(item.ref(), item.index())));
        // what other sources have seen stays
        Sql sighting = Sql.of("? AND ? AND guessed = ?", ofItem, there, place.guessed());
        Sql.of("DELETE FROM item_sighting WHERE ? AND source_hash = ? AND second_source_hash = 0", sighting, sourceHash)
                .execute(session);
        Sql.of(
                        "UPDATE item_sighting SET source_hash = IF(source_hash = ?, second_source_hash, source_hash), second_source_hash = 0"
                                + " WHERE ? AND ? IN (source_hash, second_source_hash)",
                        sourceHash,
                        sighting,
                        sourceHash)
                .execute(session);
    }

    private void takeBackCity(CountedCheck check, CheckLocation before) {
        Sql there = Sql.of(
                "ref = ? AND item_index = ? AND epoch_day = ? AND division = ?",
                check.item().ref(),
                check.item().index(),
                check.epochDay(),
                divisionOnly(AdministrativeDivisions.city(before.area())));
        Sql.of("DELETE FROM item_check_city WHERE ? AND checks <= 1", there).execute(session);
        Sql.of(
                        "UPDATE item_check_city SET checks = checks - 1, located = GREATEST(0, located - ?), in_other_month = GREATEST(0, in_other_month - ?) WHERE ?",
                        before.located() ? 1 : 0,
                        inOtherMonth(check),
                        there)
                .execute(session);
    }

    private void addToItemDay(CountedCheck check, Place place, int checks, int wrongCodes, int secondClaims) {
        CheckedItem item = check.item();
        itemDays.add(List.of(
                item.ref(),
                item.index(),
                check.epochDay(),
                item.stage(),
                place.region(),
                place.guessed(),
                checks,
                wrongCodes,
                secondClaims,
                checks * inOtherMonth(check)));
    }

    private void addToItemCity(CountedCheck check) {
        CheckedItem item = check.item();
        String city = divisionOnly(AdministrativeDivisions.city(check.location().area()));
        if (!city.isEmpty()) {
            itemCities.add(List.of(
                    item.ref(),
                    item.index(),
                    check.epochDay(),
                    city,
                    check.addition().region(),
                    item.productId(),
                    1,
                    check.location().located() ? 1 : 0,
                    inOtherMonth(check)));
        }
    }

    /** Call it once, after the last check. */
    void store() {
        flush();
        sums.store();
    }

    private void flush() {
        sums.willChange(outside);
        outside.clear();
        String more = "checks = checks + VALUES(checks)";
        write(
                itemDays,
                "item_check_day (ref, item_index, epoch_day, stage, place, guessed, checks, wrong_inner_codes, second_claims, in_other_month)",
                more
                        + ", wrong_inner_codes = wrong_inner_codes + VALUES(wrong_inner_codes), second_claims = second_claims + VALUES(second_claims)"
                        + ", in_other_month = in_other_month + VALUES(in_other_month)");
        write(
                itemCities,
                "item_check_city (ref, item_index, epoch_day, division, place, product_id, checks, located, in_other_month)",
                more
                        + ", located = located + VALUES(located), in_other_month = in_other_month + VALUES(in_other_month)");
        write(items, "item_check (ref, item_index, stage, region, checks, first_month)", more);
        write(
                days,
                "check_day (epoch_day, product_id, place, checks, guessed)",
                more + ", guessed = guessed + VALUES(guessed)");
        // an item has one row for a region, which keeps its first city unless that was only a position next to the
        // territory
        String clearer = "(division = '' OR neighbour > VALUES(neighbour))";
        write(
                sightings,
                "item_sighting (ref, item_index, holder, place, guessed, concern, product_id, lot, origin, epoch_day, abroad, source_hash,"
                        + " division, origin_division, located, neighbour, case_id, county_unknown)",
                "second_source_hash = IF(second_source_hash = 0 AND source_hash <> VALUES(source_hash), VALUES(source_hash), second_source_hash)"
                        + ", located = IF(" + clearer + ", VALUES(located), located), division = IF(" + clearer
                        + ", VALUES(division), division)"
                        + ", neighbour = LEAST(neighbour, VALUES(neighbour))"
                        + ", county_unknown = LEAST(county_unknown, VALUES(county_unknown))");
    }

    private void write(List<List<?>> rows, String into, String ifPresent) {
        Sql.insert(session, "INSERT INTO " + into, rows, " ON DUPLICATE KEY UPDATE " + ifPresent);
        rows.clear();
    }

    private Optional<SuspiciousCheckEvent> sight(CountedCheck check, int sourceHash, Place place) {
        CheckedItem item = check.item();
        if (item.isSoldOutside()) {
            CheckLocation sale = CheckLocation.named(item.way().lastPlace());
            return sight(check, sourceHash, new Place(sale.region(), false), sale, CheckConcern.OUTSIDE);
        }
        CheckLocation location = place.guessed() ? CheckLocation.named(place.region()) : check.location();
        CheckConcern concern = item.concern(location);
        // a factory's own network is often guessed far away
        boolean excused = concern == CheckConcern.NOT_SHIPPED && place.guessed();
        return sight(check, sourceHash, place, location, excused ? CheckConcern.NONE : concern);
    }

    private Optional<SuspiciousCheckEvent> sight(
            CountedCheck check, int sourceHash, Place place, CheckLocation location, CheckConcern concern) {
        CheckedItem item = check.item();
        ItemExpectedLocation.Fit fit = item.way().fit(location);
        // a position near a border can lie on either side of it
        boolean abroad =
                item.way().isAbroad(place.region()) && (!location.located() || fit == ItemExpectedLocation.Fit.OUTSIDE);
        boolean fits = concern == CheckConcern.NONE || (concern == CheckConcern.SOLD && !abroad);
        if (fits && place.region().isEmpty()) {
            return Optional.empty();
        }
        PartyId holder = item.way().holder();
        String origin = item.way().origin();
        String division = division(item.way(), location);
        if (concern == CheckConcern.OUTSIDE) {
            outside.add(new CheckHistoryRepository.Item(item.ref(), item.index()));
        }
        sightings.add(List.of(
                item.ref(),
                item.index(),
                holder,
                place.region(),
                place.guessed(),
                concern.name(),
                item.productId(),
                item.lot(),
                AreaHierarchy.fromChain(AreaHierarchy.region(origin)),
                check.epochDay(),
                abroad,
                sourceHash,
                division,
                divisionOnly(AdministrativeDivisions.city(origin)),
                location.located(),
                fit == ItemExpectedLocation.Fit.NEIGHBOUR,
                item.way().shipping().caseId(),
                item.way().needsCounty(location)));
        return fits
                ? Optional.empty()
                : Optional.of(new SuspiciousCheckEvent(
                        concern.name(),
                        item.ref().value(),
                        item.index(),
                        item.productId().value(),
                        item.lot(),
                        holder.value(),
                        place.region(),
                        division,
                        place.guessed()));
    }

    /** The city, or the county if the territory has other counties of that city. */
    private static String division(ItemExpectedLocation way, CheckLocation location) {
        String city = AdministrativeDivisions.city(location.area());
        boolean otherCounty =
                AdministrativeDivisions.isCounty(location.area()) && way.covers(city) && !way.covers(location.area());
        return divisionOnly(otherCounty ? location.area() : city);
    }

    private static String divisionOnly(String area) {
        return AdministrativeDivisions.known(area) ? area : "";
    }

    /** Holds what each {@link CheckBulkWriteRepository} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final ChannelMapTotalsRepository.Factory channelSumRepositoryFactory;
        private final SiteFinder siteFinder;
        private final Session session;

        @Inject
        Factory(
                ChannelMapTotalsRepository.Factory channelSumRepositoryFactory,
                SiteFinder siteFinder,
                Session session) {
            this.channelSumRepositoryFactory = channelSumRepositoryFactory;
            this.siteFinder = siteFinder;
            this.session = session;
        }

        CheckBulkWriteRepository create(Instant now) {
            return new CheckBulkWriteRepository(channelSumRepositoryFactory, siteFinder, session, now);
        }

        /** Deletes some of the rows that are past their term; the sums without days stay. */
        void forgetOld(long today) {
            for (String table : List.of("item_check_day", "item_check_city", "item_sighting")) {
                Sql.of("DELETE FROM " + table + " WHERE epoch_day < ? LIMIT ?", today - KEPT_DAYS, FORGOTTEN_ROWS_MAX)
                        .execute(session);
            }
            channelSumRepositoryFactory.forgetBefore(today - KEPT_DAYS, FORGOTTEN_ROWS_MAX);
        }
    }
}
