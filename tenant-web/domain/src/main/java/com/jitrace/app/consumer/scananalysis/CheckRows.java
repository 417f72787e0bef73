package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Writes one check into the sums by item, day and place, in the caller's transaction. */
record CheckRows(Session session, Check check) {
    /** Days with checks of single items are kept this long: a year for the dry run, and a month for its first scores. */
    static final int KEPT_DAYS = 400;

    private static final int FORGOTTEN_ROWS_MAX = 1_000;

    /** A named region, a guessed one, or none. */
    private record Place(String region, boolean guessed) {}

    /**
     * Returns the sighting, if it has a concern.
     *
     * @param showsItem whether the check tells where the item is
     */
    Optional<GoodsSighted> write(boolean showsItem) {
        Place unnamed = new Place(check.guessedRegion(), !check.guessedRegion().isEmpty());
        Place place = check.namedRegion().isEmpty() ? unnamed : new Place(check.namedRegion(), false);
        if (check.addition() instanceof Addition.HiddenCode typed) {
            int wrong = typed == Addition.HiddenCode.WRONG ? 1 : 0;
            addToItemDay(place, 0, wrong, 1 - wrong);
            return Optional.empty();
        }
        if (check.addition() instanceof Addition.Placed) {
            count(unnamed, -1);
            Sql.of(
                            "DELETE FROM item_sighting WHERE ref = ? AND item_index = ? AND place = ? AND guessed = ? AND epoch_day = ?",
                            check.item().ref(),
                            check.item().index(),
                            unnamed.region(),
                            unnamed.guessed(),
                            check.epochDay())
                    .execute(session);
        }
        count(place, 1);
        return showsItem && check.item().isInChannel() ? sight(place) : Optional.empty();
    }

    private void count(Place place, int more) {
        CheckedItem item = check.item();
        int first = Math.max(0, more);
        addToItemDay(place, more, 0, 0);
        Sql.of(
                        "INSERT INTO item_check (ref, item_index, stage, region, checks, first_month) VALUES (?)"
                                + " ON DUPLICATE KEY UPDATE checks = GREATEST(0, checks + ?)",
                        List.of(
                                item.ref(),
                                item.index(),
                                item.stage(),
                                place.guessed() ? "" : place.region(),
                                first,
                                check.month()),
                        more)
                .execute(session);
        Sql.of(
                        "INSERT INTO check_day (epoch_day, product_id, place, checks, guessed) VALUES (?)"
                                + " ON DUPLICATE KEY UPDATE checks = GREATEST(0, checks + ?), guessed = GREATEST(0, guessed + ?)",
                        List.of(check.epochDay(), item.productId(), place.region(), first, place.guessed() ? first : 0),
                        more,
                        place.guessed() ? more : 0)
                .execute(session);
    }

    private void addToItemDay(Place place, int checks, int wrongCodes, int secondClaims) {
        CheckedItem item = check.item();
        Sql.of(
                        "INSERT INTO item_check_day (ref, item_index, epoch_day, stage, place, guessed, checks, wrong_inner_codes, second_claims)"
                                + " VALUES (?, ?) ON DUPLICATE KEY UPDATE checks = GREATEST(0, checks + ?),"
                                + " wrong_inner_codes = wrong_inner_codes + ?, second_claims = second_claims + ?",
                        List.of(
                                item.ref(),
                                item.index(),
                                check.epochDay(),
                                item.stage(),
                                place.region(),
                                place.guessed()),
                        List.of(Math.max(0, checks), wrongCodes, secondClaims),
                        checks,
                        wrongCodes,
                        secondClaims)
                .execute(session);
    }

    private Optional<GoodsSighted> sight(Place place) {
        CheckedItem item = check.item();
        Concern concern = item.concern(place.region());
        if (concern == Concern.NONE && place.region().isEmpty()) {
            return Optional.empty();
        }
        String holder = item.way().holder();
        Sql.of(
                        "INSERT INTO item_sighting (ref, item_index, holder, place, guessed, concern, product_id, lot, origin, epoch_day)"
                                + " VALUES (?, ?) ON DUPLICATE KEY UPDATE ref = ref",
                        List.of(item.ref(), item.index(), holder, place.region(), place.guessed(), concern.name()),
                        List.of(item.productId(), item.lot(), item.way().lastRegion(), check.epochDay()))
                .execute(session);
        return concern == Concern.NONE
                ? Optional.empty()
                : Optional.of(new GoodsSighted(
                        concern.name(),
                        item.ref(),
                        item.index(),
                        item.productId(),
                        item.lot(),
                        holder,
                        place.region(),
                        place.guessed()));
    }

    /** Deletes some of the rows that are past their term; the sums without days stay. */
    static void forgetOld(Session session, long today) {
        for (String table : List.of("item_check_day", "item_sighting")) {
            Sql.of("DELETE FROM " + table + " WHERE epoch_day < ? LIMIT ?", today - KEPT_DAYS, FORGOTTEN_ROWS_MAX)
                    .execute(session);
        }
    }
}
