package com.jitrace.app.web.rest.transport;

import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.goods.transport.Transport;
import com.jitrace.app.goods.transport.VisibleTransport;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "TransportAnswer", description = "Shipments that travel together. Times are milliseconds since 1970")
public record TransportResponse(
        String id,
        String title,
        Transport.TransportState state,
        @Schema(description = "A party") String sender,
        @Schema(description = "A party") String receiver,

        @Schema(description = "Its party, if it is a partner")
        Optional<String> forwarder,

        String forwarderName,
        String trackingNumber,
        boolean byAir,
        @Schema(description = "Left out for the forwarder") Optional<Integer> items,
        long shippedAt,
        Optional<Long> receivedAt,
        int waypoints,
        Optional<TransportPosition> last,

        @Schema(description = "The longest jump between two waypoints, or 0")
        int jumpKm,

        @Schema(description = "How far the goods were from the region of their receipt, if too far; else 0")
        int receiptKm) {
    public record TransportPosition(
            double latitude,
            double longitude,

            @Schema(description = "In metres; 0 if it is not known")
            int accuracy,

            long at) {
        static TransportPosition of(ImplausibleTravel.Fix fix) {
            return new TransportPosition(fix.point().latitude(), fix.point().longitude(), fix.accuracy(), fix.at());
        }
    }

    static TransportResponse of(VisibleTransport seen, long now) {
        Transport one = seen.transport();
        return new TransportResponse(
                one.id(),
                one.title(),
                one.state(now),
                one.sender().value(),
                one.receiver().value(),
                Optional.of(one.forwarder().value()).filter(party -> !party.isEmpty()),
                one.forwarderName(),
                one.trackingNumber(),
                one.byAir(),
                seen.asForwarder() ? Optional.empty() : Optional.of(one.items()),
                one.shippedAt(),
                Optional.of(one.receivedAt()).filter(time -> time > 0),
                one.points(),
                one.last().map(TransportPosition::of),
                one.jumpKm(),
                one.receiptKm());
    }
}
