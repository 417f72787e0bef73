package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.listing.WordSearch;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/** The parties and products that the signed-in organisation knows by name, read once in a request. */
@RequestScoped
public class GoodsNameQueries {
    private static final QueryCache.Query<Map<String, BatchProduct>> OWN_PRODUCTS =
            new QueryCache.Query<>(all -> 300 * all.size(), "product");

    /** More take longer to send and parse than to find again. */
    private static final int NAMED_BATCHES_MAX = 200;

    /** Beside other words, a shorter number is a size or a model, which most GTINs would contain by chance. */
    private static final int GTIN_WORD_DIGITS_MIN = 5;

    /** The product of a batch. */
    public record BatchProduct(OrganisationId brand, String id, String name, String unit) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final CurrentUser user;
    private final Map<List<String>, Sql> batches = new HashMap<>();
    private @Nullable List<Party> own;
    private @Nullable Map<String, String> names;
    private @Nullable Map<String, String> others;
    private @Nullable PartnerDirectory directory;
    private final QueryCache cache;
    private final Session session;

    @Inject
    GoodsNameQueries(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            CurrentUser user,
            QueryCache cache,
            Session session) {
        this.cache = cache;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.user = user;
        this.session = session;
    }

    private List<Party> own() {
        if (own == null) {
            own = organisationDirectory.parties(user.required().organisation(), PartyScope.NOT_DECLINED);
        }
        return own;
    }

    /** The ids with which this organisation appears on the chain. */
    public List<String> ownParties() {
        return own().stream().map(Party::id).toList();
    }

    /** Names by party id: itself, its partners, the brands for which it works, and the partners that those let it see. */
    public Map<String, String> parties() {
        if (names == null) {
            Map<String, String> all = new LinkedHashMap<>();
            directory().all().forEach(partner -> all.put(partner.party(), partner.name()));
            all.putAll(others());
            names = all;
        }
        return names;
    }

    /** One of those, without going through all. */
    public Optional<String> party(String id) {
        return Optional.ofNullable(others().get(id))
                .or(() -> directory().find(id).map(PartnerDirectoryEntry::name));
    }

    /** Its own partners. */
    public PartnerDirectory directory() {
        if (directory == null) {
            directory = partnerLookup.directory(user.required().organisation());
        }
        return directory;
    }

    private Map<String, String> others() {
        if (others == null) {
            SignedInUser who = user.required();
            Map<String, String> all = new HashMap<>();
            for (Party party : own()) {
                all.put(party.id(), who.organisationName());
                if (!party.tenant().equals(who.organisation())) {
                    organisationDirectory
                            .find(party.tenant())
                            .ifPresent(brand -> all.put(organisationDirectory.brandParty(brand.id()), brand.name()));
                    partnerLookup
                            .addressees(who.organisation(), party.tenant())
                            .forEach(one -> all.put(one.party(), one.name()));
                }
            }
            others = all;
        }
        return others;
    }

    /** The organisation's own products, by their id. */
    public Map<String, BatchProduct> ownProducts() {
        OrganisationId self = user.required().organisation();
        return databases.readOnly(
                self,
                () -> cache.get(
                        OWN_PRODUCTS,
                        List.of(),
                        () -> Sql.of("SELECT id, name, unit FROM product")
                                .list(
                                        session,
                                        row -> new BatchProduct(
                                                self,
                                                row.getString("id"),
                                                row.getString("name"),
                                                row.getString("unit")))
                                .stream()
                                .collect(Collectors.toUnmodifiableMap(BatchProduct::id, product -> product))));
    }

    /** The products of batches, by the batch; the caller has found the batches in this organisation's read model. */
    public Map<String, BatchProduct> products(Collection<String> refs) {
        Map<String, BatchProduct> all = new HashMap<>();
        Sql query = Sql.of(
                "SELECT b.ref, p.id, p.name, p.unit FROM code_batch b JOIN product p ON p.id = b.product_id WHERE b.ref IN (?)",
                refs);
        for (Party party : refs.isEmpty() ? List.<Party>of() : own()) {
            databases
                    .readOnly(
                            party.tenant(),
                            () -> query.list(
                                    session,
                                    row -> Map.entry(
                                            row.getString("ref"),
                                            new BatchProduct(
                                                    party.tenant(),
                                                    row.getString("id"),
                                                    row.getString("name"),
                                                    row.getString("unit")))))
                    .forEach(one -> all.put(one.getKey(), one.getValue()));
        }
        return all;
    }

    /**
     * The condition for rows of this organisation's sums whose batch is the text, or whose product is {@linkplain #named named} by it.
     *
     * @param product id of the only product that counts, or ""
     */
    public Sql batches(String text, String product) {
        if (text.isEmpty() && product.isEmpty()) {
            return Sql.of("TRUE");
        }
        Sql query = Sql.of("SELECT b.ref FROM ?", orders(text, product));
        return batches.computeIfAbsent(List.of(text, product), asked -> among(query));
    }

    /** The batches of a product of one of the brands for which it works. */
    public List<String> batchesOfOtherBrands(String product) {
        return inOtherBrands(Sql.of("SELECT b.ref FROM ?", orders("", product)));
    }

    private List<String> inOtherBrands(Sql refs) {
        return own().stream()
                .filter(party -> !party.tenant().equals(user.required().organisation()))
                .flatMap(party -> databases.readOnly(party.tenant(), () -> refs.texts(session)).stream())
                .toList();
    }

    private Sql among(Sql refs) {
        OrganisationId self = user.required().organisation();
        List<String> own = databases.readOnly(
                self, () -> Sql.of("? LIMIT ?", refs, NAMED_BATCHES_MAX).texts(session));
        List<String> others = inOtherBrands(refs);
        return own.size() < NAMED_BATCHES_MAX
                ? Sql.of(
                        "ref IN (?)",
                        Stream.concat(own.stream(), others.stream()).toList())
                : Sql.of("(ref IN (?) OR ref IN (?))", refs, others);
    }

    /** The orders {@code b} with their products {@code p} that fit. */
    static Sql orders(String text, String product) {
        return Sql.of(
                "code_batch b JOIN product p ON p.id = b.product_id WHERE ?",
                Sql.of("TRUE")
                        .andIf(!text.isEmpty(), "? OR b.ref = ?", named(text), Sql.ascii(text))
                        .andIf(!product.isEmpty(), "p.id = ?", Sql.ascii(product)));
    }

    /** The condition for products {@code p} with each word of this text in name, SKU or GTIN, or with the GTIN of this scan. */
    public static Sql named(String text) {
        WordSearch words = WordSearch.of(text);
        return Sql.of(
                "(? OR p.gtin = ?)",
                words.each(word -> hasWord(word, words.words().size() == 1)),
                ScannedLabelText.ofProduct(text).gtin());
    }

    /** Beside other words, digits must begin a number: "tea 50" is not "Tea 250 g". */
    private static Sql hasWord(String word, boolean alone) {
        return Sql.of(
                "? OR ? AND p.gtin LIKE ?",
                Sql.of("(p.name LIKE ? OR p.sku LIKE ?)", Sql.containing(word), Sql.containing(word))
                        .andIf(
                                !alone && word.matches("[0-9]+"),
                                "CONCAT(' ', p.name, ' ', p.sku) REGEXP ?",
                                "[^0-9]" + word),
                alone || word.length() >= GTIN_WORD_DIGITS_MIN,
                Sql.containing(Sql.ascii(word)));
    }

    /** The groups of goods that it follows, as the table {@code h} with the columns of {@link GoodsSumQueries#followedBy}. */
    public Sql followedGoods() {
        return Sql.of("(?) h", GoodsSumQueries.followedBy(ownParties()));
    }
}
