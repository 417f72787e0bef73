package com.jitrace.acceptance;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Addresses that clients name in a proxy's header, so that each has limits of its own. Nothing is sent to them. Each is in another /24, because the
 * product's limits are for such a net.
 */
public final class ClientAddresses {
    private static final AtomicInteger NETS = new AtomicInteger();

    private ClientAddresses() {}

    public static String next() {
        int net = NETS.incrementAndGet();
        return "10." + net / 256 + "." + net % 256 + ".1";
    }

    public static Map<String, String> header(String address) {
        return Map.of("X-Forwarded-For", address);
    }
}
