package com.jitrace.app.insight.search;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.insight.stock.ProductSearchQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.listing.WordSearch;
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
 * Finds items, units, orders, despatches, lots, heats, products, partners and reports by one text, whose words may come in any order. What the organisation may not see is not found. Half a code leads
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
    private final ProductSearchQueries productSearchQueries;

    @Inject
    SearchQueries(
            Databases databases,
            CodeLookup codes,
            ReadModelQueries readModelQueries,
            GoodsNameQueries goodsNameQueries,
            CurrentUser user,
            Session session,
            GoodsSumQueries goodsSumQueries,
            ProductSearchQueries productSearchQueries) {
        this.databases = databases;
        this.codes = codes;
        this.readModelQueries = readModelQueries;
        this.goodsNameQueries = goodsNameQueries;
        this.user = user;
        this.session = session;
        this.goodsSumQueries = goodsSumQueries;
        this.productSearchQueries = productSearchQueries;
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
                        makersSerials(text.text()),
                        near(text),
                        units(UnitLabelRepository.numberIn(text.text()).orElse(text.text())),
                        orders(text),
                        despatches(text.text()),
                        lots(text.text()),
                        makersLots(text.text()),
                        heats(text.text()),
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

    private boolean isKnown(BatchRef ref, int index) {
        return read(() -> !readModelQueries.state(ref, index).status().isEmpty());
    }

    private String product(BatchRef ref) {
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
        BatchRef ref = text.ref();
        List<PartyId> ownParties = goodsNameQueries.ownParties();
        return read(() -> goodsSumQueries.isFollowed(ref, ownParties))
                ? List.of(new SearchMatch(SearchMatch.Kind.ORDER, ref.value(), ref.value(), product(ref), false))
                : List.of();
    }

    private List<SearchMatch> despatches(String text) {
        return lacks(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER)
                ? List.of()
                : rows(SearchMatch.Kind.DESPATCH, despatchesWith(text));
    }

    /** One word is in the lot's number, and the others may name its product. */
    private List<SearchMatch> lots(String text) {
        WordSearch words = WordSearch.of(text);
        ScannedLabelText scan = ScannedLabelText.ofProduct(text);
        return rows(
                SearchMatch.Kind.LOT,
                Sql.of(
                        "SELECT l.id, l.label AS name, p.name AS detail, FALSE AS is_exact FROM production_lot l JOIN product p ON p.id = l.product_id"
                                + " WHERE ? AND ? OR p.gtin = ? AND l.label = ? ORDER BY l.created_at DESC",
                        words.any(word -> SqlList.containing(word, "l.label")),
                        words.in("l.label, p.name, p.sku"),
                        scan.gtin(),
                        scan.lot()));
    }

    /** The lots in the makers' records of parts, by their number or that of their heat. An own lot with the same number does not hide them. */
    private List<SearchMatch> makersLots(String text) {
        return rows(
                SearchMatch.Kind.LOT,
                Sql.of(
                        "SELECT CONCAT('lot:', MIN(CONCAT(r.ref, '/', r.first_index))) AS id, r.lot AS name, ? AND r.lot <> ''"
                                + " GROUP BY r.author_party, r.product_id, r.lot ORDER BY 2, 1",
                        ofPartRecords(text, "r.lot", "r.heat")));
    }

    /** A heat is traced like a lot, across the lots that were made from it. */
    private List<SearchMatch> heats(String text) {
        return rows(
                SearchMatch.Kind.LOT,
                Sql.of(
                        "SELECT r.heat AS id, r.heat AS name, ? GROUP BY r.heat ORDER BY 1",
                        ofPartRecords(text, "r.heat")));
    }

    private List<SearchMatch> makersSerials(String text) {
        return rows(
                SearchMatch.Kind.ITEM,
                Sql.of(
                        "SELECT CONCAT(r.ref, '/', r.first_index) AS id, MIN(r.serial) AS name, ? GROUP BY r.ref, r.first_index ORDER BY 2, 1",
                        ofPartRecords(text, "r.serial")));
    }

    /**
     * The rest of a grouped query on the records {@code r} that have the text, or one of its words, as the whole value of one of these columns. A
     * manufacturer has millions of records, so a part of a number finds none. The other words may name the part or its maker.
     */
    private static Sql ofPartRecords(String text, String... columns) {
        WordSearch words = WordSearch.of(text);
        List<String> numbers =
                Stream.concat(Stream.of(text), words.words().stream()).toList();
        return Sql.of(
                "LEFT(GROUP_CONCAT(DISTINCT CONCAT_WS(' · ', p.name, m.name) SEPARATOR ', '), 200) AS detail, FALSE AS is_exact FROM part_record r"
                        + " LEFT JOIN product p ON p.id = r.product_id LEFT JOIN partner m ON m.party_id = r.author_party WHERE (?) AND ?",
                Sql.joined(
                        " OR ",
                        Stream.of(columns)
                                .map(column -> Sql.of(column + " IN (?)", numbers))
                                .toList()),
                words.in("r.serial, r.lot, r.heat, p.name, p.sku, m.name"));
    }

    /** A brand finds its own products, a partner those that it has or had. */
    private List<SearchMatch> products(String text) {
        List<SearchMatch> own = read(() -> productSearchQueries.firstProducts(text, HITS_OF_A_KIND_MAX)).stream()
                .map(product ->
                        new SearchMatch(SearchMatch.Kind.PRODUCT, product.id(), product.name(), product.gtin(), false))
                .toList();
        if (!own.isEmpty()) {
            return own;
        }
        Sql query = Sql.of(
                "SELECT DISTINCT ref FROM (?) h WHERE ref IN (?)",
                GoodsSumQueries.followedBy(goodsNameQueries.ownParties()),
                goodsNameQueries.named(text, ProductId.NONE).batches());
        List<BatchRef> refs = read(() -> query.ids(session, BatchRef::new));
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
                        "SELECT party_id AS id, name, '' AS detail, FALSE AS is_exact FROM partner WHERE ? ORDER BY number = ? DESC, name",
                        WordSearch.of(text).in("name, number"),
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

    /** The rows {@code id, name, detail, is_exact} of the despatches whose number or orders contain each word, newest first. */
    private static Sql despatchesWith(String text) {
        return Sql.of(
                "SELECT id, number AS name, REPLACE(orders, ?, ', ') AS detail, FALSE AS is_exact FROM despatch WHERE ? ORDER BY changed_at DESC",
                "\n",
                WordSearch.of(text).in("number, orders"));
    }
}
