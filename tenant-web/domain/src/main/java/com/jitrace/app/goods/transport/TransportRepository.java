package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/** A brand's transports, in the caller's transaction on its database. */
public record TransportRepository(Session session) {
    /** These go whole into the brand's export, without the hashes of links. */
    public static final List<String> EXPORTED_TABLES =
            List.of("transport", "transport_item", "transport_leg", "transport_note", "waypoint");

    /** The rows {@code ref, first_index, last_index, places, holder} of a transport's goods. */
    public static Sql goodsOf(String id) {
        return Sql.of(
                "SELECT i.ref, i.first_index, i.last_index, t.received_in AS places, t.sender AS holder FROM transport t"
                        + " JOIN transport_item i ON i.transport_id = t.id WHERE t.id = ?",
                id);
    }

    /** The condition for transports that have any of these items or units. */
    static Sql carrying(Pieces items, Collection<String> units) {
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

    void set(String id, String columns, Object... values) {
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
    void setForwarding(String id, Forwarding by) {
        set(
                id,
                "link_until = IF(link_party = forwarder AND forwarder <> ?, 0, link_until), forwarder = ?, forwarder_name = ?, tracking_number = ?, by_air = ?",
                by.partner(),
                by.partner(),
                by.name(),
                by.trackingNumber(),
                by.byAir());
    }

    /** Its last points are committed at once. */
    void end(String id, long now) {
        set(id, "ends_at = LEAST(ends_at, ?), seal_due = LEAST(seal_due, ?)", now, now);
    }

    /** Empty without a link that lasts beyond this time. */
    Optional<Grantor> linkMaker(String id, long now) {
        return Sql.of("SELECT " + Grantor.COLUMNS + " FROM transport WHERE id = ? AND link_until > ?", id, now)
                .first(session, Grantor::read);
    }

    public void endAllLinks() {
        Sql.of("UPDATE transport SET link_until = 0 WHERE link_until > 0").execute(session);
    }
}
