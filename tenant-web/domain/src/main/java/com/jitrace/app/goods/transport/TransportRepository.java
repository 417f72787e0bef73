package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.GrantorColumnQueries;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/** A brand's transports, in the caller's transaction on its database. */
@Dependent
public class TransportRepository {
    record Shipped(
            long leafIndex,
            String entry,
            String author,
            String toParty,
            long shippedAt,
            String ref,
            int firstIndex,
            int lastIndex,
            String viaUnit,
            boolean taken) {}

    record Moving(String ref, int firstIndex, int lastIndex, String addressee) {}

    private final Session session;

    @Inject
    TransportRepository(Session session) {
        this.session = session;
    }

    /** The rows {@code ref, first_index, last_index, places, holder} of a transport's goods. */
    public static Sql goodsOf(String id) {
        return Sql.of(
                "SELECT i.ref, i.first_index, i.last_index, t.received_in AS places, t.sender AS holder FROM transport t"
                        + " JOIN transport_item i ON i.transport_id = t.id WHERE t.id = ?",
                id);
    }

    /** The condition for transports that have any of these items or units. */
    static Sql carrying(ItemSet items, Collection<String> units) {
        List<Sql> ranges = Stream.concat(
                        Stream.of(Sql.of("unit IN (?)", units)),
                        items.stretches().stream()
                                .map(some -> Sql.of(
                                        "ref = ? AND first_index <= ? AND last_index >= ?",
                                        some.ref(),
                                        some.span().last(),
                                        some.span().first())))
                .toList();
        return Sql.of("id IN (SELECT transport_id FROM transport_item WHERE ?)", Sql.joined(" OR ", ranges));
    }

    public Optional<Transport> find(String id) {
        return where(Sql.of("id = ?", id)).stream().findFirst();
    }

    Optional<Transport> lock(String id) {
        return where(Sql.of("id = ? FOR UPDATE", id)).stream().findFirst();
    }

    List<Transport> where(Sql rest) {
        return Sql.of("SELECT * FROM transport WHERE ?", rest).list(session, Transport.class);
    }

    List<TransportItems> items(String id) {
        return Sql.of("SELECT * FROM transport_item WHERE transport_id = ?", id).list(session, TransportItems.class);
    }

    private void set(String id, String columns, Object... values) {
        Sql.of("UPDATE transport SET ? WHERE id = ?", Sql.of(columns, values), id)
                .execute(session);
    }

    /** False if another transport has taken one of the shipments meanwhile. */
    boolean insert(String id, List<OpenShipment> shipments, String openedBy, long sinceLeaf, long now) {
        OpenShipment first = Collections.min(shipments, Comparator.comparingLong(OpenShipment::shippedAt));
        if (!Sql.of(
                        "SELECT ref FROM transport_item WHERE leaf_index IN (?) FOR UPDATE",
                        shipments.stream().map(OpenShipment::id).toList())
                .texts(session)
                .isEmpty()) {
            return false;
        }
        Sql.of(
                        "INSERT INTO transport (id, sender, sender_name, receiver, receiver_name, items, shipped_at, since_leaf, created_at, ends_at, opened_by) VALUES (?)",
                        List.of(
                                id,
                                first.sender(),
                                first.senderName(),
                                first.receiver(),
                                first.receiverName(),
                                shipments.stream().mapToInt(OpenShipment::items).sum(),
                                first.shippedAt(),
                                sinceLeaf,
                                now,
                                now + Transport.OPEN_MAX.toMillis(),
                                openedBy))
                .execute(session);
        Sql.insert(
                session,
                "INSERT INTO transport_item (transport_id, leaf_index, ref, first_index, last_index, unit)",
                shipments.stream()
                        .flatMap(one -> one.goods().stream())
                        .map(some -> List.of(
                                id, some.leafIndex(), some.ref(), some.firstIndex(), some.lastIndex(), some.unit()))
                        .toList(),
                "");
        return true;
    }

    /** A link that the former forwarder gave out ends. */
    void setForwarding(String id, ForwarderDetails by) {
        set(
                id,
                "link_until = IF(link_party = forwarder AND forwarder <> ?, 0, link_until), forwarder = ?, forwarder_name = ?, tracking_number = ?, by_air = ?",
                by.partner(),
                by.partner(),
                by.name(),
                by.trackingNumber(),
                by.byAir());
    }

    /** @param receiptKm between the last waypoint and the region of the receipt */
    void markReceived(String id, long receivedAt, String region, int receiptKm) {
        set(id, "received_at = ?, received_in = ?, receipt_km = ?", receivedAt, region, receiptKm);
    }

    void setLink(String id, String token, String party, long until, AccessGrantor maker) {
        set(
                id,
                "token_hash = ?, link_party = ?, link_until = ?, ?",
                SecretTokens.sha256(token),
                party,
                until,
                GrantorColumnQueries.assignments(maker));
    }

    void setLastPosition(Transport transport, Waypoint last, int jumpKm, long sealDue) {
        Sql position = last.takenAt() < transport.lastAt()
                ? Sql.of("")
                : Sql.of(
                        ", last_at = ?, last_latitude = ?, last_longitude = ?, last_accuracy = ?",
                        last.takenAt(),
                        last.latitude(),
                        last.longitude(),
                        last.accuracy());
        set(
                transport.id(),
                "points = ?, jump_km = ?, seal_due = IF(seal_due = 0, ?, seal_due) ?",
                last.number(),
                jumpKm,
                sealDue,
                position);
    }

    void markSealed(String id, String lastLeg) {
        set(id, "sealed = points, seal_due = 0, last_leg = ?", lastLeg);
    }

    /** Its last points are committed at once. */
    void end(String id, long now) {
        set(id, "ends_at = LEAST(ends_at, ?), seal_due = LEAST(seal_due, ?)", now, now);
    }

    /** Empty without a link that lasts beyond this time. */
    Optional<AccessGrantor> linkMaker(String id, long now) {
        return Sql.of(
                        "SELECT " + GrantorColumnQueries.COLUMNS + " FROM transport WHERE id = ? AND link_until > ?",
                        id,
                        now)
                .first(session, GrantorColumnQueries::read);
    }

    public void endAllLinks() {
        Sql.of("UPDATE transport SET link_until = 0 WHERE link_until > 0").execute(session);
    }

    long nextDueAt() {
        Sql first = Sql.of(
                "SELECT LEAST((SELECT COALESCE(MIN(seal_due), ?) FROM transport WHERE seal_due > 0),"
                        + " (SELECT COALESCE(MIN(due_at), ?) FROM transport_note WHERE leaf_index = 0))",
                ScheduledTask.NEVER,
                ScheduledTask.NEVER);
        return first.number(session);
    }

    List<String> dueForSealing(long now, int rowsMax) {
        return Sql.of("SELECT id FROM transport WHERE seal_due BETWEEN 1 AND ? LIMIT ?", now, rowsMax)
                .texts(session);
    }

    Optional<Transport> lockByLink(String id, String token, long now) {
        Sql opened = Sql.of(
                "id = ? AND token_hash = ? AND link_until > ? AND ends_at > ? FOR UPDATE",
                id,
                SecretTokens.sha256(token),
                now,
                now - Transport.LATE_POINTS_WITHIN.toMillis());
        return where(opened).stream().findFirst();
    }

    List<String> carryingEntries(List<StoredEvent> entries, long now) {
        return Sql.of(
                        """
                        SELECT DISTINCT t.id FROM (?) e
                        JOIN transport_item i ON i.ref = e.ref AND i.first_index <= e.last_index AND i.last_index >= e.first_index
                        JOIN transport t ON t.id = i.transport_id WHERE t.ends_at > ? OR t.received_at = 0""",
                        StockQueries.itemsOfEntries(entries.stream()
                                .map(event ->
                                        event.as(EntryCertifiedEvent.class).entry())
                                .toList()),
                        now)
                .texts(session);
    }

    List<Shipped> shippedSince(long since, long lastLeaf, int rangesMax) {
        return Sql.of(
                        "SELECT s.*, EXISTS (SELECT 1 FROM transport_item i WHERE i.leaf_index = s.leaf_index) AS taken FROM (?) s"
                                + " WHERE s.leaf_index <= ? ORDER BY s.leaf_index DESC LIMIT ?",
                        StockQueries.shipmentsSince(since),
                        lastLeaf,
                        rangesMax)
                .list(session, Shipped.class);
    }

    List<Moving> runsOnTheWay(List<Shipped> rows) {
        return StockQueries.runsOnTheWay(
                        rows.stream().map(Shipped::ref).distinct().toList())
                .list(session, Moving.class);
    }

    @Produces
    static FeatureUse useOfTransport() {
        return new FeatureUse(Feature.TRANSPORTS, "SELECT 1 FROM transport");
    }
}
