package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.key.DerivedKeys;
import com.jitrace.app.organisation.session.RequestOrigin;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * The network that a check or report comes from. One customer of a provider can have a whole /24 or /48, so it has one voice.
 *
 * @param network the beginning of its addresses, which is never stored; "" without a request
 */
public record SourceNetwork(String network) {
    /** The hash of rows that were stored without a source. Each of them counts as independent. */
    public static final int UNKNOWN_HASH = 0;

    /** So few that hundreds of networks share each hash, and not even the key leads back to one. */
    private static final int HASHES = 65_535;

    /** @param address in digits, or "" */
    public static SourceNetwork of(String address) {
        try {
            return new SourceNetwork(
                    address.isEmpty()
                            ? ""
                            : new RequestOrigin(InetAddress.getByName(address).getHostAddress()).net());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("a client's address is not in digits", e);
        }
    }

    /** The source of this thread's request. */
    public static SourceNetwork ofCaller() {
        return of(RequestOrigin.current().address());
    }

    /** What is stored of it. Each organisation's key gives other hashes. */
    public int hash(DerivedKeys keys) {
        return network.isEmpty() ? UNKNOWN_HASH : 1 + Math.floorMod(keys.networkHash(network), HASHES);
    }

    @Override
    public String toString() {
        return "a source";
    }
}
