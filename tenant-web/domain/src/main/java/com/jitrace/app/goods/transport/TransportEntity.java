package com.jitrace.app.goods.transport;

import static com.jitrace.app.organisation.persistence.ZeroAsNullMillisConverter.millis;
import static java.util.Objects.requireNonNullElse;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.organisation.persistence.ZeroAsNullMillisConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A transport as it is stored and changed. Lists and pages get it as a {@link Transport}, which explains the fields that both have. */
@Entity
@Table(name = "transport")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // Hibernate stores the fields, and queries read them
public class TransportEntity {
    @Id
    private String id;

    @Column(updatable = false)
    private String sender;

    @Column(updatable = false)
    private String senderName;

    @Column(updatable = false)
    private String receiver;

    @Column(updatable = false)
    private String receiverName;

    @Column(updatable = false)
    private int items;

    @Column(updatable = false)
    @Convert(converter = EpochMillisConverter.class)
    private Instant shippedAt;

    @Column(updatable = false)
    private long sinceLeaf;

    @Column(updatable = false)
    @Convert(converter = EpochMillisConverter.class)
    private Instant createdAt;

    @Column(updatable = false)
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String openedBy;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String forwarder;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String forwarderName;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String trackingNumber;

    private boolean byAir;

    @Convert(converter = EpochMillisConverter.class)
    private Instant endsAt;

    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant receivedAt;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String receivedIn;

    private int receiptKm;

    private int points;

    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant lastAt;

    private int lastLatitude;

    private int lastLongitude;

    private int lastAccuracy;

    private int jumpKm;

    /** How many of its points are in legs. */
    private int sealed;

    /** When the others are to be put into one; none while there are no others. */
    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant sealDue;

    /** The hash of the newest leg. */
    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String lastLeg;

    @SuppressWarnings("NullAway.Init")
    protected TransportEntity() {}

    /** @param shipments all from one sender to one receiver */
    TransportEntity(
            String id,
            List<ShipmentWithoutTransport> shipments,
            ForwarderDetails forwarding,
            String openedBy,
            long sinceLeaf,
            Instant now) {
        ShipmentWithoutTransport first =
                Collections.min(shipments, Comparator.comparingLong(ShipmentWithoutTransport::shippedAt));
        this.id = id;
        this.sender = first.sender().value();
        this.senderName = first.senderName();
        this.receiver = first.receiver().value();
        this.receiverName = first.receiverName();
        this.items =
                shipments.stream().mapToInt(ShipmentWithoutTransport::items).sum();
        this.shippedAt = Instant.ofEpochMilli(first.shippedAt());
        this.sinceLeaf = sinceLeaf;
        this.createdAt = now;
        this.endsAt = now.plus(Transport.OPEN_MAX);
        this.openedBy = openedBy;
        forwardBy(forwarding);
    }

    void forwardBy(ForwarderDetails wanted) {
        forwarder = emptyAsNull(wanted.partner().value());
        forwarderName = emptyAsNull(wanted.name());
        trackingNumber = emptyAsNull(wanted.trackingNumber());
        byAir = wanted.byAir();
    }

    boolean takesPointsByLink(Instant now) {
        return endsAt.plus(Transport.LATE_POINTS_WITHIN).isAfter(now);
    }

    /**
     * Points that come late leave the last position as it is.
     *
     * @param added in the order of their times and numbers
     * @param nextSealing counts unless earlier points wait already
     */
    void addPoints(List<Waypoint> added, Instant nextSealing) {
        Waypoint last = added.getLast();
        points = last.number();
        jumpKm = added.stream().mapToInt(Waypoint::jumpKm).reduce(jumpKm, Math::max);
        if (sealDue == null) {
            sealDue = nextSealing;
        }
        Instant takenAt = Instant.ofEpochMilli(last.takenAt());
        if (lastAt == null || !takenAt.isBefore(lastAt)) {
            lastAt = takenAt;
            lastLatitude = last.latitude();
            lastLongitude = last.longitude();
            lastAccuracy = last.accuracy();
        }
    }

    /** The leg with this hash has all points that were in none. */
    void seal(String leg) {
        sealed = points;
        sealDue = null;
        lastLeg = leg;
    }

    /** @param distanceKm between the last waypoint and the region of the receipt */
    void receive(Instant at, String region, int distanceKm) {
        receivedAt = at;
        receivedIn = emptyAsNull(region);
        receiptKm = distanceKm;
    }

    /** Its last points are committed at once. One that has ended keeps its time. */
    void end(Instant now) {
        if (isOnTheWay(now)) {
            endsAt = now;
        }
        if (sealDue != null && sealDue.isAfter(now)) {
            sealDue = now;
        }
    }

    boolean isOnTheWay(Instant now) {
        return endsAt.isAfter(now);
    }

    String getId() {
        return id;
    }

    int getPoints() {
        return points;
    }

    int getSealed() {
        return sealed;
    }

    Optional<String> getLastLeg() {
        return Optional.ofNullable(lastLeg);
    }

    /** Its present values, which later changes leave as they are. */
    Transport snapshot() {
        return new Transport(
                id,
                new PartyId(sender),
                senderName,
                new PartyId(receiver),
                receiverName,
                new PartyId(requireNonNullElse(forwarder, "")),
                requireNonNullElse(forwarderName, ""),
                requireNonNullElse(trackingNumber, ""),
                byAir,
                items,
                shippedAt.toEpochMilli(),
                sinceLeaf,
                createdAt.toEpochMilli(),
                endsAt.toEpochMilli(),
                millis(receivedAt),
                requireNonNullElse(receivedIn, ""),
                points,
                millis(lastAt),
                lastLatitude,
                lastLongitude,
                lastAccuracy,
                jumpKm,
                receiptKm,
                requireNonNullElse(openedBy, ""));
    }

    private static @Nullable String emptyAsNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
