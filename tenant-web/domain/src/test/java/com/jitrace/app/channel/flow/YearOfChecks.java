package com.jitrace.app.channel.flow;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestSessions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills a brand's tables by SQL with a year of checks. Six items have ten checks, and one check in fifty is of one of 500 copied codes. There are 50
 * products and 200 partners with one province each; two in five items are sold. A quarter of the places is named, and three fifths are guessed; a tenth
 * of the named ones and three tenths of the guessed ones are in any province. Each province has twelve made-up cities.
 *
 * @param today days since 1970, UTC
 */
record YearOfChecks(OrganisationId brand, int checks, long today) {
    static final int PARTNERS = 200;
    static final int ALERTS = 5_000;
    private static final int PRODUCTS = 50;
    private static final int COPIED_CODES = 500;
    private static final int LOT_ITEMS = 500;
    private static final List<String> PROVINCES = Stream.of(
                    "AH BJ CQ FJ GD GS GX GZ HA HB HE HI HL HN JL JS JX LN NM NX QH SC SD SH SN SX TJ XJ XZ YN ZJ"
                            .split(" ", -1))
            .map(province -> "CN-" + province)
            .toList();

    /** The id of a product or partner. */
    static String id(int number) {
        return String.format(Locale.ROOT, "%032d", number);
    }

    void fill() {
        run(Sql.of(
                "INSERT INTO product (id, gtin, name, sheet, sheet_hash, created_at) SELECT ?, LPAD(n, 14, '0'), CONCAT('Product ', n), '{}', '', 0 FROM ?",
                idOf("n"),
                numbers(PRODUCTS)));
        run(Sql.of(
                "INSERT INTO partner (party_id, name, created_at) SELECT ?, CONCAT('Partner ', n), 0 FROM ?",
                idOf("n"),
                numbers(PARTNERS)));
        Sql made = Sql.of("(?) made", madeChecks());
        run(Sql.of("""
                INSERT INTO item_check_day (ref, item_index, epoch_day, stage, place, guessed, checks, wrong_inner_codes, second_claims)
                SELECT '7F3KQ', item, epoch_day, stage, place, guessed, COUNT(*), 0, 0 FROM ? GROUP BY item, epoch_day, stage, place, guessed""", made));
        run(Sql.of("""
                INSERT INTO check_day (epoch_day, product_id, place, checks, guessed)
                SELECT epoch_day, ?, place, COUNT(*), SUM(guessed) FROM ? GROUP BY epoch_day, product, place""", idOf("product"), made));
        run(Sql.of("""
                INSERT INTO item_sighting (ref, item_index, holder, place, guessed, concern, product_id, lot, origin, epoch_day)
                SELECT '7F3KQ', item, ?, place, guessed, IF(place = MIN(origin), 'NONE', 'OUTSIDE'), ?, CONCAT('L', MIN(lot)), MIN(origin), MIN(epoch_day)
                FROM ? WHERE stage = 'released' AND place <> '' GROUP BY item, place, guessed""", idOf("MIN(holder)"), idOf("MIN(product)"), made));
        run(
                Sql.of(
                        "UPDATE item_sighting SET division = CONCAT(place, '.', item_index % 12), origin_division = CONCAT(origin, '.1') WHERE NOT guessed"));
        run(Sql.of("""
                INSERT INTO item_check_city (ref, item_index, epoch_day, division, place, product_id, checks, located, in_other_month)
                SELECT ref, item_index, epoch_day, division, place, product_id, 1, 1, 0 FROM item_sighting WHERE NOT guessed"""));
        run(Sql.of("""
                INSERT INTO alert (kind, subject, strength, partner, product_id, lot, ref, item_index, items, times, places, reasons, opened_at, changed_at)
                SELECT IF(n % 7 = 0, 'DIVERSION', 'COPY'), CONCAT('7F3KQ/', n), n % 3, ?, ?, '', '7F3KQ', n, 1, 5 + n % 40, 'CN-GD CN-SC', '', n, n FROM ?""", idOf("n % " + PARTNERS), idOf("n % " + PRODUCTS), numbers(ALERTS)));
        // the upkeep would close old weak ones
        long midnight = Duration.ofDays(today).toMillis();
        run(Sql.of("UPDATE alert SET opened_at = opened_at + ?, changed_at = changed_at + ?", midnight, midnight));
    }

    /** Each in a transaction of its own, because all together can take longer than one may. */
    private void run(Sql statement) {
        TestSessions.inTransaction(brand, statement::update);
    }

    /** One row for each check. The items of a lot are checked within two months. */
    private Sql madeChecks() {
        int items = checks * 6 / 10;
        Sql drawn = Sql.of(
                "SELECT n, IF(n % 50 = 0, n DIV 50 % ? * ? + 1, n % ?) AS item, ? AS source, ? AS away, ? AS anywhere, ? AS later FROM ?",
                COPIED_CODES,
                items / COPIED_CODES,
                items,
                chance(1, 100),
                chance(2, 100),
                chance(3, PROVINCES.size()),
                chance(4, 60),
                numbers(checks));
        Sql ofLots = Sql.of(
                "SELECT drawn.*, item DIV ? AS lot, CRC32(item DIV ?) % ? AS holder FROM (?) drawn",
                LOT_ITEMS, LOT_ITEMS, PARTNERS, drawn);
        Sql origin = Sql.of("ELT(1 + holder % ?, ?)", PROVINCES.size(), PROVINCES);
        return Sql.of("""
                SELECT item, lot, holder, lot % ? AS product, ? - (item * 365 DIV ? + later) % 365 AS epoch_day,
                  IF(item % 5 < 2, 'sold', 'released') AS stage, source BETWEEN 25 AND 84 AS guessed, ? AS origin,
                  IF(source >= 85, '', IF(away < IF(source < 25, 10, 30), ELT(1 + anywhere, ?), ?)) AS place
                FROM (?) of_lots""", PRODUCTS, today, items, origin, PROVINCES, origin, ofLots);
    }

    /** A number below the bound that is the same in each run. */
    private static Sql chance(int draw, int bound) {
        return Sql.of("CRC32(MD5(n * 10 + ?)) % ?", draw, bound);
    }

    private static Sql idOf(String number) {
        return Sql.of("LPAD(" + number + ", 32, '0')");
    }

    /** A table whose column n counts from 0; up to a million rows. */
    private static Sql numbers(int count) {
        String thousand = IntStream.range(0, 1_000)
                .mapToObj(n -> "SELECT " + n + " AS n")
                .collect(Collectors.joining(" UNION ALL "));
        return Sql.of(
                "(SELECT high.n * 1000 + low.n AS n FROM (" + thousand + ") high, (" + thousand + ") low"
                        + " WHERE high.n * 1000 < ? AND high.n * 1000 + low.n < ?) numbers",
                count,
                count);
    }
}
