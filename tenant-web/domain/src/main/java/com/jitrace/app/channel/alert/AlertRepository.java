package com.jitrace.app.channel.alert;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** A brand's stored alerts, in the caller's transaction on its database. */
@Dependent
public class AlertRepository {

    /** For callers that cache what they read here. */
    public static final List<String> TABLES = List.of("alert", "alert_code");

    private final Session session;

    @Inject
    AlertRepository(Session session) {
        this.session = session;
    }

    public Optional<Alert> find(long id) {
        return where(Sql.of("a.id = ?", id)).stream().findFirst();
    }

    /** Finds the alert, and keeps others from changing it until the transaction ends. */
    public Optional<Alert> lock(long id) {
        return Sql.of("SELECT id FROM alert WHERE id = ? FOR UPDATE", id)
                        .texts(session)
                        .isEmpty()
                ? Optional.empty()
                : find(id);
    }

    /** The open alert of this subject, or else the last one that was decided. */
    public Optional<Alert> latest(AlertKind kind, String subject) {
        return where(Sql.of("a.kind = ? AND a.subject = ? ORDER BY a.id DESC LIMIT 1", kind.name(), subject)).stream()
                .findFirst();
    }

    /** The alerts about one item, newest first. */
    public List<Alert> ofItem(BatchRef ref, int index) {
        return where(Sql.of("a.ref = ? AND a.item_index = ? ORDER BY a.id DESC", ref, index));
    }

    /** Notes that an alert about several items doubts the code of this one. */
    public void addCode(long id, BatchRef ref, int index) {
        Sql.of(
                        "INSERT INTO alert_code (ref, item_index, alert_id) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE ref = ref",
                        ref,
                        index,
                        id)
                .execute(session);
    }

    /** The alerts of a kind about a partner, open or not. */
    public List<Alert> ofPartner(AlertKind kind, PartyId party) {
        return where(Sql.of("a.kind = ? AND ? IN (a.partner, a.withheld_partner)", kind.name(), party));
    }

    /** @param condition on the alert {@code a} */
    public List<Alert> open(Sql condition) {
        return where(Sql.of("a.closed_as = 0 AND ?", condition));
    }

    /** The ids of the first alerts of a list, without those that were opened after this time. */
    public List<Long> matching(AlertFilter filter, String account, long openedUntil, int rowsMax) {
        return Sql.of(
                        "SELECT id FROM alert a WHERE ? AND opened_at <= ? ORDER BY id LIMIT ?",
                        condition(filter, account),
                        openedUntil,
                        rowsMax)
                .list(session, row -> row.getLong("id"));
    }

    /** The open alerts that name one of these partners, strongest first. An alert that withholds its partner is not among them. */
    public List<Alert> openOfPartners(Collection<PartyId> parties) {
        return open(Sql.of("a.partner IN (?) ORDER BY ?", parties, Sql.of(AlertFilter.Order.STRONGEST.columns)));
    }

    public void setSalesperson(long id, String account) {
        Sql.of("UPDATE alert SET salesperson_id = ? WHERE id = ?", account, id).execute(session);
    }

    public boolean isOpenVisitOf(long id, String salesperson) {
        return !open(Sql.of("a.id = ? AND a.salesperson_id = ?", id, salesperson))
                .isEmpty();
    }

    /** @param account or "" for nobody */
    public void assign(long id, String account, long now) {
        Sql.of("UPDATE alert SET assignee = ?, changed_at = ? WHERE id = ?", account, now, id)
                .execute(session);
    }

    /** Lets an alert name the partner that it withheld, because a person has taken its case up. */
    public void namePartner(long id) {
        Sql.of(
                        "UPDATE alert SET partner = withheld_partner, withheld_partner = '' WHERE id = ? AND withheld_partner <> ''",
                        id)
                .execute(session);
    }

    /** Closes an open alert. The decision is ASCII of at most 20 characters, and names the text {@code alert.decision.<decision>}. */
    public void decide(long id, String decision, long now) {
        Sql.of(
                        "UPDATE alert SET decision = ?, closed_as = id, changed_at = ? WHERE id = ? AND closed_as = 0",
                        decision,
                        now,
                        id)
                .execute(session);
    }

    /** Opens an alert, or replaces the finding of the open one. A partner that it has named stays named. */
    void store(AlertFinding finding, long now) {
        AlertFinding.Goods goods = finding.goods();
        Sql figures = Sql.of(
                "strength = ?, product_id = ?, lot = ?, ref = ?, item_index = ?, items = ?, times = ?, places = ?, areas = ?, reasons = ?,"
                        + " changed_at = ?",
                finding.strength().rank(),
                goods.productId(),
                goods.lot(),
                goods.ref(),
                goods.index(),
                finding.extent().items(),
                finding.extent().times(),
                String.join(" ", finding.extent().regions()),
                finding.extent().divisions().isEmpty()
                        ? ""
                        : String.join(" ", finding.extent().places()),
                finding.reasons().stream()
                        .map(reason -> reason.id() + "=" + URLEncoder.encode(reason.argument(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining(" ")),
                now);
        String named = finding.isCorroborated() ? finding.partner().value() : "";
        PartyId withheld = finding.isCorroborated() ? PartyId.NONE : finding.partner();
        Sql.of(
                        "INSERT INTO alert SET kind = ?, subject = ?, opened_at = ?, partner = ?, withheld_partner = ?, ? ON DUPLICATE KEY UPDATE"
                                + " withheld_partner = IF(partner = ?, '', ?), partner = IF(partner <> '' AND partner = ?, partner, ?), ?",
                        finding.kind().name(),
                        finding.subject(),
                        now,
                        named,
                        withheld,
                        figures,
                        withheld,
                        withheld,
                        withheld,
                        named,
                        figures)
                .execute(session);
    }

    /** @param condition on the alert {@code a}, its {@code product} and its {@code partner}, with order and limit */
    private List<Alert> where(Sql condition) {
        return Sql.of(
                        "SELECT a.*, COALESCE(partner.name, '') AS partner_name, COALESCE(product.name, '') AS product_name,"
                                + " COALESCE(product.unit, '') AS product_unit,"
                                + " COALESCE(withheld.name, '') AS withheld_name FROM alert a LEFT JOIN partner withheld ON withheld.party_id = a.withheld_partner"
                                + " LEFT JOIN partner ON partner.party_id = a.partner LEFT JOIN product ON product.id = a.product_id WHERE ?",
                        condition)
                .list(session, AlertRepository::alert);
    }

    private static Alert alert(ResultSet row) throws SQLException {
        PartyId withheld = new PartyId(row.getString("withheld_partner"));
        // the areas are stored only where they say more than the regions
        String places = row.getString("areas").isEmpty() ? row.getString("places") : row.getString("areas");
        AlertFinding finding = new AlertFinding(
                AlertKind.valueOf(row.getString("kind")),
                row.getString("subject"),
                AlertStrength.ofRank(row.getInt("strength")),
                withheld.isEmpty() ? new PartyId(row.getString("partner")) : withheld,
                new AlertFinding.Goods(
                        new ProductId(row.getString("product_id")),
                        row.getString("lot"),
                        new BatchRef(row.getString("ref")),
                        row.getInt("item_index")),
                new AlertFinding.Extent(row.getInt("items"), row.getInt("times"), words(places)),
                words(row.getString("reasons")).stream()
                        .map(reason -> reason.split("=", 2))
                        .map(pair ->
                                new AlertFinding.Reason(pair[0], URLDecoder.decode(pair[1], StandardCharsets.UTF_8)))
                        .toList());
        return new Alert(
                row.getLong("id"),
                finding,
                row.getString("partner_name"),
                row.getString("withheld_name"),
                row.getString("product_name"),
                row.getString("product_unit"),
                row.getLong("opened_at"),
                row.getLong("changed_at"),
                row.getString("assignee"),
                row.getString("decision"));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    /** Times are milliseconds since 1970; the end is not included. */
    public AlertCounts countsBetween(long start, long end) {
        return new AlertCounts(
                Sql.of(
                                "SELECT partner, COUNT(*) FROM alert WHERE opened_at >= ? AND opened_at < ? GROUP BY partner",
                                start,
                                end)
                        .sums(session),
                Sql.of(
                                "SELECT decision, COUNT(*) FROM alert WHERE closed_as > 0 AND changed_at >= ? AND changed_at < ? GROUP BY decision",
                                start,
                                end)
                        .sums(session),
                Sql.of(
                                "SELECT COUNT(*) FROM alert WHERE opened_at < ? AND (closed_as = 0 OR changed_at >= ?)",
                                end,
                                end)
                        .number(session));
    }

    List<String> openSubjects(AlertKind kind) {
        return Sql.of("SELECT subject FROM alert WHERE kind = ? AND closed_as = 0", kind.name())
                .texts(session);
    }

    List<Long> fadedIds(long now, Duration fadedAfter, int rowsMax) {
        return Sql.of(
                        "SELECT id FROM alert WHERE closed_as = 0 AND strength = ? AND changed_at < ? AND kind IN (?) AND assignee = '' LIMIT ?",
                        AlertStrength.WEAK.rank(),
                        now - fadedAfter.toMillis(),
                        List.of(AlertKind.COPY.name(), AlertKind.CHECKS_AFTER_SALE.name(), AlertKind.REFILL.name()),
                        rowsMax)
                .list(session, row -> row.getLong("id"));
    }

    public List<Long> lockOpenOfItem(BatchRef ref, int index) {
        return Sql.of(
                        "SELECT id FROM alert WHERE ref = ? AND item_index = ? AND closed_as = 0 AND kind IN (?) FOR UPDATE",
                        ref,
                        index,
                        List.of(
                                AlertKind.COPY.name(),
                                AlertKind.CHECKS_AFTER_SALE.name(),
                                AlertKind.REFILL.name(),
                                AlertKind.TAG.name()))
                .list(session, row -> row.getLong("id"));
    }

    /** Returns the condition on the alert {@code a}. The account is the one that "me" stands for. */
    private static Sql condition(AlertFilter filter, String account) {
        String anywhere = Sql.containing(filter.text());
        return Sql.of(filter.open() ? "a.closed_as = 0" : "a.closed_as > 0")
                .andIf(
                        filter.kind().isPresent(),
                        "a.kind = ?",
                        filter.kind().map(AlertKind::name).orElse(""))
                .andIf(!filter.partner().isEmpty(), "a.partner = ?", Sql.ascii(filter.partner()))
                .andIf(
                        filter.assignee() != AlertFilter.Assignee.ANYONE,
                        "a.assignee = ?",
                        filter.assignee() == AlertFilter.Assignee.ME ? account : "")
                .andIf(
                        !filter.text().isEmpty(),
                        "a.product_id IN (SELECT id FROM product WHERE name LIKE ?) OR a.partner IN (SELECT party_id FROM partner WHERE CONCAT(name, ' ', number) LIKE ?)"
                                + " OR a.kind IN ('TEST_PURCHASE', 'SHOP_VISIT') AND SUBSTRING(a.subject, 34) COLLATE utf8mb4_unicode_ci LIKE ?"
                                + " OR a.lot COLLATE utf8mb4_unicode_ci LIKE ? OR a.ref = ? OR CONCAT(a.ref, '/', a.item_index) = ?",
                        anywhere,
                        anywhere,
                        anywhere,
                        anywhere,
                        Sql.ascii(filter.text()),
                        Sql.ascii(filter.text()));
    }

    ListRows<String> pageIds(AlertFilter filter, String account, ListQuery query) {
        return new SqlList("a.id", Sql.of("alert a WHERE ?", condition(filter, account)), filter.order().columns)
                .sortable("what", "a.kind")
                .sortable("product", "(SELECT name FROM product WHERE id = a.product_id)")
                .sortable("signs", "a.strength")
                .sortable("changed", "a.changed_at")
                .keys(session, query);
    }

    List<Alert> findInOrder(List<String> ids) {
        return where(SqlList.inOrder("a.id", ids));
    }

    List<Alert> strongestOpen(String account, int rowsMax) {
        return where(Sql.of(
                "? ORDER BY ? LIMIT ?",
                condition(AlertFilter.OPEN, account),
                Sql.of(AlertFilter.Order.STRONGEST.columns),
                rowsMax));
    }
}
