package com.jitrace.app.goods.transport;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.chain.entry.CanonicalJson;

/**
 * A stored position of a transport.
 *
 * @param number from 1, in the order of arrival
 * @param takenAt by the device's clock, in milliseconds since 1970
 * @param latitude in millionths of a degree, like the longitude, because canonical JSON has only integers
 * @param accuracy in metres; 0 if it is not known
 * @param party the one that sent it, or gave out the driver's link
 * @param jumpKm the distance from a neighbour in time that the goods cannot have covered, or 0
 */
public record Waypoint(
        int number,
        long takenAt,
        long storedAt,
        int latitude,
        int longitude,
        int accuracy,
        WaypointSource source,
        PartyId party,
        int jumpKm) {
    private static final double PARTS_PER_DEGREE = 1_000_000;

    /** The REST API and the committed documents use the names. */
    public enum WaypointSource {
        DRIVER,
        APP,
        REST,
        EPCIS
    }

    static int millionths(double degrees) {
        return (int) Math.round(degrees * PARTS_PER_DEGREE);
    }

    static Cities.Point point(int latitude, int longitude) {
        return new Cities.Point(latitude / PARTS_PER_DEGREE, longitude / PARTS_PER_DEGREE);
    }

    public ImplausibleTravel.Fix fix() {
        return new ImplausibleTravel.Fix(point(latitude, longitude), accuracy, takenAt);
    }

    CanonicalJson json() {
        return CanonicalJson.EMPTY
                .with("accuracy", accuracy)
                .with("at", takenAt)
                .with("by", party.value())
                .with("lat", latitude)
                .with("lon", longitude)
                .with("source", source.name())
                .with("stored", storedAt);
    }
}
