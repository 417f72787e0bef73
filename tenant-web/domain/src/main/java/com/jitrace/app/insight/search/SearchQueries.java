package com.jitrace.app.insight.search;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.despatch.DespatchNumberQueries;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Finds items, units, orders, despatches, lots, products, partners and reports by one text. What the organisation may not see is not found. Half a code leads
 * to its order and never to whole codes, because lists of codes need a second person.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR, Role.OPERATOR})
public class SearchQueries {
    private static final int CHARACTERS_MIN = 2;
    private static final int HITS_OF_A_KIND_MAX = 5;

    private final Databases databases;
    private final CodeLookup codes;
    private final ReadModelQueries readModelQueries;
    private final GoodsNameQueries goodsNameQueries;
    private final CurrentUser user;
    private final Session session;
    private final GoodsSumQueries goodsSumQueries;

    @Inject
    SearchQueries(
            Databases databases,
            CodeLookup codes,
            ReadModelQueries readModelQueries,
            GoodsNameQueries goodsNameQueries,
            CurrentUser user,
            Session session,
            GoodsSumQueries goodsSumQueries) {
        this.databases = databases;
        this.codes = codes;
        this.readModelQueries = readModelQueries;
        this.goodsNameQueries = goodsNameQueries;
        this.user = user;
        this.session = session;
        this.goodsSumQueries = goodsSumQueries;
    }

    public List<SearchMatch> find(String typed) {
        SearchTextInterpretation text = new SearchTextInterpretation(typed);
        if (text.text().length() < CHARACTERS_MIN) {
            return List.of();
        }
        Optional<Sscc> sscc = Sscc.read(text.text());
        // one in 32 adopted serials of 20 characters has the form of a code
        Optional<Code> code = Code.read(text.code())
                .filter(asCode -> codes.read(user.required().organisation(), text.text())
                        .orElse(asCode)
                        .equals(asCode));
        if (sscc.isEmpty() && code.isPresent()) {
            // the answer is the same whether the code exists or not; its page says what this organisation knows
            return List.of(new SearchMatch(
                    SearchMatch.Kind.ITEM, code.get().value(), code.get().inFives(), "", true));
        }
        return Stream.of(
                        numbered(text),
                        adopted(text.text()),
                        near(text),
                        units(UnitLabelRepository.numberIn(text.text()).orElse(text.text())),
                        orders(text),
                        despatches(text.text()),
                        lots(text.text()),
                        makersLots(text.text()),
                        products(text.text()),
                        partners(text.text()),
                        reports(text.text()))
                .flatMap(hits -> hits.stream().limit(HITS_OF_A_KIND_MAX))
                .toList();
    }

    private List<SearchMatch> numbered(SearchTextInterpretation text) {
        return text
                .numbered()
                .filter(item -> isKnown(item.ref(), item.first()))
                .map(item -> new SearchMatch(
                        SearchMatch.Kind.ITEM,
                        item.ref() + "/" + item.first(),
                        item.ref() + " " + (item.first() + 1),
                        product(item.ref()),
                        true))
                .stream()
                .toList();
    }

    private List<SearchMatch> adopted(String text) {
        return codes
                .read(user.required().organisation(), text)
                .flatMap(codes::locate)
                .filter(item -> isKnown(item.ref(), item.index()))
                .map(item -> new SearchMatch(
                        SearchMatch.Kind.ITEM,
                        codes.label(item.code()),
                        text,
                        product(item.ref()),
                        ScannedLabelText.printed(text)
                                .filter(PrintedSerial::hasGtin)
                                .isPresent()))
                .stream()
                .toList();
    }

    private List<SearchMatch> near(SearchTextInterpretation text) {
        return codes.locate(codes.nearest(text.code())).values().stream()
                .filter(item -> isKnown(item.ref(), item.index()))
                .map(item -> new SearchMatch(
                        SearchMatch.Kind.NEAR, item.code().value(), item.code().inFives(), product(item.ref()), false))
                .toList();
    }

    private boolean isKnown(String ref, int index) {
        return read(() -> !readModelQueries.state(ref, index).status().isEmpty());
    }

    private String product(String ref) {
        return goodsNameQueries.products(List.of(ref)).values().stream()
                .map(GoodsNameQueries.BatchProduct::name)
                .findFirst()
                .orElse("");
    }

    private List<SearchMatch> units(String text) {
        if (text.matches("[0-9a-fA-F]{32}")) {
            return List.of(new SearchMatch(SearchMatch.Kind.UNIT, text, text, "", true));
        }
        return text.matches("[0-9]{4,18}|\\(01\\)[!-~]+") || UnitNumber.isOwn(text)
                ? rows(
                        SearchMatch.Kind.UNIT,
                        Sql.of(
                                "SELECT DISTINCT sscc AS id, sscc AS name, '' AS detail, sscc = ? AS is_exact FROM unit_label WHERE sscc LIKE ?",
                                text,
                                Sql.containing(text)))
                : List.of();
    }

    private List<SearchMatch> orders(SearchTextInterpretation text) {
        String ref = text.ref();
        List<String> ownParties = goodsNameQueries.ownParties();
        return read(() -> goodsSumQueries.isFollowed(ref, ownParties))
                ? List.of(new SearchMatch(SearchMatch.Kind.ORDER, ref, ref, product(ref), false))
                : List.of();
    }

    private List<SearchMatch> despatches(String text) {
        return lacks(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER)
                ? List.of()
                : rows(SearchMatch.Kind.DESPATCH, DespatchNumberQueries.containing(text));
    }

    private List<SearchMatch> lots(String text) {
        return rows(
                SearchMatch.Kind.LOT,
                Sql.of(
                        "SELECT l.id, l.label AS name, p.name AS detail, FALSE AS is_exact FROM production_lot l JOIN product p ON p.id = l.product_id"
                                + " WHERE LOWER(l.label) LIKE LOWER(?) ORDER BY l.created_at DESC",
                        Sql.containing(text)));
    }

    /** The lots in the makers' records of parts, by their whole number or that of their heat. An own lot with the same number does not hide them. */
    private List<SearchMatch> makersLots(String text) {
        return rows(SearchMatch.Kind.LOT, Sql.of("""
                SELECT CONCAT('lot:', l.item) AS id, l.lot AS name, CONCAT_WS(' · ', p.name, m.name) AS detail, FALSE AS is_exact
                FROM (SELECT author_party, product_id, lot, MIN(CONCAT(ref, '/', first_index)) AS item FROM part_record
                  WHERE lot = ? OR heat = ? GROUP BY author_party, product_id, lot) l
                LEFT JOIN product p ON p.id = l.product_id LEFT JOIN partner m ON m.party_id = l.author_party ORDER BY l.lot, l.item""", text, text));
    }

    /** A brand finds its own products, a partner those that it has or had. */
    private List<SearchMatch> products(String text) {
        List<SearchMatch> own = rows(
                SearchMatch.Kind.PRODUCT,
                Sql.of(
                        "SELECT id, name, gtin AS detail, FALSE AS is_exact FROM product p WHERE ? ORDER BY name",
                        GoodsNameQueries.named(text)));
        if (!own.isEmpty()) {
            return own;
        }
        Sql query = Sql.of(
                "SELECT DISTINCT ref FROM ? WHERE ?",
                goodsNameQueries.followedGoods(),
                goodsNameQueries.batches(text, ""));
        List<String> refs = read(() -> query.texts(session));
        return goodsNameQueries.products(refs).values().stream()
                .distinct()
                .sorted(Comparator.comparing(GoodsNameQueries.BatchProduct::name))
                .map(product -> new SearchMatch(SearchMatch.Kind.PRODUCT, product.id(), product.name(), "", false))
                .toList();
    }

    private List<SearchMatch> partners(String text) {
        if (lacks(Role.BRAND_ADMIN, Role.BRAND_USER)) {
            return List.of();
        }
        return rows(
                SearchMatch.Kind.PARTNER,
                Sql.of(
                        "SELECT party_id AS id, name, '' AS detail, FALSE AS is_exact FROM partner WHERE name LIKE ? OR number LIKE ? ORDER BY number = ? DESC, name",
                        Sql.containing(text),
                        Sql.containing(text),
                        text));
    }

    private List<SearchMatch> reports(String text) {
        if (lacks(Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR)) {
            return List.of();
        }
        return rows(
                SearchMatch.Kind.REPORT,
                Sql.of(
                        "SELECT id, reference AS name, '' AS detail, TRUE AS is_exact FROM problem_report WHERE REPLACE(reference, '-', '') = ?",
                        Sql.ascii(text).replaceAll("[- ]", "")));
    }

    /** @param query with the columns {@code id, name, detail, is_exact} */
    private List<SearchMatch> rows(SearchMatch.Kind kind, Sql query) {
        return read(() -> Sql.of("? LIMIT ?", query, HITS_OF_A_KIND_MAX)
                .list(
                        session,
                        row -> new SearchMatch(
                                kind,
                                row.getString("id"),
                                row.getString("name"),
                                row.getString("detail"),
                                row.getBoolean("is_exact"))));
    }

    private <T> T read(Supplier<T> query) {
        return databases.inTransaction(user.required().organisation(), query);
    }

    private boolean lacks(Role... roles) {
        return Arrays.stream(roles).noneMatch(user.required()::has);
    }
}
