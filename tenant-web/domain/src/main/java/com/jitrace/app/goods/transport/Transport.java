package com.jitrace.app.goods.transport;

import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shipments of one brand's goods that travel together from one party to another. Times are milliseconds since 1970; 0 and "" mean none.
 *
 * @param forwarder its party, if it is a partner
 * @param endsAt when it ended, or when it will end without a receipt
 * @param receivedIn the region of the first receipt
 * @param jumpKm the longest jump between two waypoints
 * @param receiptKm how far the goods were from the region of their receipt, if that was too far
 * @param openedBy the party that opened it; "" if an earlier release stored it
 */
public record Transport(
        String id,
        PartyId sender,
        String senderName,
        PartyId receiver,
        String receiverName,
        PartyId forwarder,
        String forwarderName,
        String trackingNumber,
        boolean byAir,
        int items,
        long shippedAt,
        long sinceLeaf,
        long createdAt,
        long endsAt,
        long receivedAt,
        String receivedIn,
        int points,
        long lastAt,
        int lastLatitude,
        int lastLongitude,
        int lastAccuracy,
        int jumpKm,
        int receiptKm,

        String openedBy) {
    /** Long enough for a ship. */
    static final Duration OPEN_MAX = Duration.ofDays(90);

    /** For so long after its end it takes the points that were taken before. */
    static final Duration LATE_POINTS_WITHIN = Duration.ofDays(3);

    /** The REST API uses the names. */
    public enum TransportState {
        ON_THE_WAY,
        RECEIVED,
        ENDED
    }

    public TransportState state(long now) {
        if (now < endsAt) {
            return TransportState.ON_THE_WAY;
        }
        return receivedAt > 0 ? TransportState.RECEIVED : TransportState.ENDED;
    }

    public Optional<ImplausibleTravel.Fix> last() {
        return points == 0
                ? Optional.empty()
                : Optional.of(
                        new ImplausibleTravel.Fix(Waypoint.point(lastLatitude, lastLongitude), lastAccuracy, lastAt));
    }

    public boolean isImplausible() {
        return jumpKm > 0 || receiptKm > 0;
    }

    /** What does not fit, in sentences. */
    public List<String> warnings(Texts texts) {
        List<String> all = new ArrayList<>();
        if (jumpKm > 0) {
            all.add(texts.say("transport.jump", jumpKm));
        }
        if (receiptKm > 0) {
            all.add(texts.say("transport.far-receipt", receiptKm, Regions.name(receivedIn, texts.language())));
        }
        return all;
    }

    public String title() {
        return senderName + " → " + receiverName + (trackingNumber.isEmpty() ? "" : " · " + trackingNumber);
    }

    public static String page(String id) {
        return "/console/transports.xhtml?transport=" + id;
    }

    ForwarderDetails forwarding() {
        return new ForwarderDetails(forwarder, forwarderName, trackingNumber, byAir);
    }

    double speedKmhMax() {
        return byAir ? ImplausibleTravel.SPEED_KMH_MAX : ImplausibleTravel.GROUND_SPEED_KMH_MAX;
    }
}
