package com.jitrace.app.supply.decision;

import com.jitrace.app.supply.specification.MeasuredValues;
import java.util.Optional;

/**
 * A scan as a device sends it.
 *
 * @param clientId the device's own id for the scan; a repeated scan gets the first decision
 * @param seen the scanned text; "" = there is no code on the part
 * @param at when it was scanned, milliseconds since 1970, UTC
 * @param offline what the device did with the part by itself
 */
public record GateScanInput(
        Optional<String> clientId, String seen, Optional<Long> at, Optional<MeasuredValues> measured, Offline offline) {
    /** What a device without a network told the clerk. */
    public enum Offline {
        NOTHING,
        LET_IN,
        PUT_ASIDE
    }

    /** Most scans in one request. */
    public static final int SCANS_MAX = 100;

    /** For a part that lies among those that were put aside. */
    public static GateScanInput putAside(String seen) {
        return new GateScanInput(Optional.empty(), seen, Optional.empty(), Optional.empty(), Offline.PUT_ASIDE);
    }

    /** The same scan with its values as they were read, or without any. */
    public GateScanInput withMeasured(Optional<MeasuredValues> read) {
        return new GateScanInput(clientId, seen, at, read, offline);
    }

    /** A scan with only the scanned text. */
    public static GateScanInput of(String seen) {
        return new GateScanInput(Optional.empty(), seen, Optional.empty(), Optional.empty(), Offline.NOTHING);
    }
}
