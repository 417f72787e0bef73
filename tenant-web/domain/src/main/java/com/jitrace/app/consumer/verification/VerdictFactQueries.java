package com.jitrace.app.consumer.verification;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** What verdicts need to know of alerts, marks, deliveries, parts and shops. */
@Dependent
class VerdictFactQueries {
    private static final int USES_MAX = 1_000;

    private final Session session;
    private final SiteRepository siteRepository;
    private final PartQueries partQueries;
    private final UnitRepository unitRepository;

    @Inject
    VerdictFactQueries(
            Session session, SiteRepository siteRepository, PartQueries partQueries, UnitRepository unitRepository) {
        this.session = session;
        this.siteRepository = siteRepository;
        this.partQueries = partQueries;
        this.unitRepository = unitRepository;
    }

    CodeBatchDataPresenceFlags batchFlags(BatchRef ref, ProductId productId) {
        return Sql.of("""
                        SELECT EXISTS (SELECT 1 FROM delivery_report WHERE ref = ? AND ended = '' AND kind = 'MISSING') AS any_missing,
                          EXISTS (SELECT 1 FROM goods_mark_item WHERE ref = ?)
                            OR EXISTS (SELECT 1 FROM goods_mark WHERE product_id = ? AND product_id > '' AND lifted_at = 0) AS any_marked,
                          EXISTS (?) AS any_doubted, EXISTS (SELECT 1 FROM supply_link WHERE ref = ?) AS any_supplied,
                          EXISTS (SELECT 1 FROM delivery_confirmation WHERE ref = ?) AS any_confirmed,
                          EXISTS (SELECT 1 FROM brand_colour WHERE territory_hidden) AS territory_hidden,
                          (SELECT COALESCE(GROUP_CONCAT(DISTINCT LEFT(region, 2) SEPARATOR ' '), '') FROM site WHERE party = '' AND closed = 0) AS home_countries""", ref, ref, productId, doubtedItems(ref), ref, ref)
                .list(session, CodeBatchDataPresenceFlags.class)
                .getFirst();
    }

    boolean isDoubted(CodeBatchDataPresenceFlags flags, IssuedItem item) {
        return flags.anyDoubted()
                && Sql.of("SELECT COUNT(*) FROM (?) d WHERE item_index = ?", doubtedItems(item.ref()), item.index())
                                .number(session)
                        > 0;
    }

    List<String> waiting(IssuedItem item, ItemState state, List<Outbox.OnTheWay> pending) {
        if (pending.isEmpty()) {
            return List.of();
        }
        PendingStatementFinder waiting = new PendingStatementFinder(
                item.ref(),
                item.index(),
                item.productId(),
                state.lot(),
                unitRepository.around(state.unit()).stream().map(PackedUnit::id).collect(Collectors.toSet()));
        return pending.stream()
                .flatMap(decision -> waiting.among(decision.statements()).stream())
                .distinct()
                .toList();
    }

    Optional<InstalledPartRange> useOf(BatchRef ref, int index) {
        return partQueries.usesOf(ref, new IndexSpan(index, index), USES_MAX).stream()
                .filter(InstalledPartRange::inside)
                .findFirst();
    }

    Map<PartyId, Long> siteCountsByPartner() {
        return siteRepository.countsByPartner(Sql.of("TRUE"));
    }

    /** Open shops of the brand and of these partners; one more than wanted tells that there are further ones. */
    List<Site> shopsIn(List<String> places, List<PartyId> partners, int shopsMax) {
        return siteRepository.where(
                Sql.of(
                        "kind = 'SHOP' AND region IN (?) AND closed = 0 AND (party = '' OR party IN (?))",
                        places,
                        partners),
                shopsMax + 1);
    }

    List<Site> onlineShopsIn(String region, List<PartyId> partners, int onlineShopsMax) {
        return siteRepository.where(
                Sql.of(
                        "kind = 'ONLINE_SHOP' AND region LIKE ? AND closed = 0 AND (party = '' OR party IN (?))",
                        AreaHierarchy.country(region) + "%",
                        partners),
                onlineShopsMax);
    }

    /** A query for the items of a batch whose codes an open alert doubts that is not weak, or that a person has taken. */
    private static Sql doubtedItems(BatchRef ref) {
        return Sql.of(
                "SELECT item_index FROM alert WHERE ref = ? AND item_index >= 0 AND closed_as = 0 AND strength > 0 UNION ALL"
                        + " SELECT c.item_index FROM alert_code c JOIN alert a ON a.id = c.alert_id WHERE c.ref = ? AND a.closed_as = 0 AND (a.strength > 0 OR a.assignee <> '')",
                ref,
                ref);
    }
}
