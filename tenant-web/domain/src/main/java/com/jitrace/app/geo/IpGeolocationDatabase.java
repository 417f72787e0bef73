package com.jitrace.app.geo;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.maxmind.db.Reader;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Guesses the region of an IP address from a file in the MMDB format. It keeps no address and writes none to the log. */
public final class IpGeolocationDatabase {
    private static final Logger LOG = Logger.getLogger(IpGeolocationDatabase.class.getName());
    private static final int REMEMBERED_PLACES_MAX = 20_000;
    /** A database that knows only the country gives the country's centre, with a larger radius. */
    private static final double ACCURACY_KILOMETRES_MAX = 100;

    private final Reader reader;
    private final AtomicBoolean warned = new AtomicBoolean();
    /** Finding the city nearest to a point takes milliseconds. */
    private final Cache<IpAddressLocation, Optional<String>> regions =
            Caffeine.newBuilder().maximumSize(REMEMBERED_PLACES_MAX).build();

    private IpGeolocationDatabase(Reader reader) {
        this.reader = reader;
    }

    /** Maps the file into memory, outside the heap, until the process ends. */
    public static IpGeolocationDatabase open(Path file) throws IOException {
        try {
            return new IpGeolocationDatabase(new Reader(file.toFile()));
        } catch (RuntimeException e) {
            throw new IOException("its description cannot be read", e);
        }
    }

    /** The ISO 3166-2 region, or only the country; empty if the database knows none. A damaged entry costs the guess, never the consumer's answer. */
    public Optional<String> region(InetAddress address) {
        if (address instanceof Inet6Address && reader.getMetadata().ipVersion() == 4) {
            return Optional.empty();
        }
        try {
            Map<?, ?> entry = reader.get(address, Map.class);
            return entry == null ? Optional.empty() : regions.get(place(entry), IpAddressLocation::region);
        } catch (IOException | RuntimeException e) {
            if (!warned.getAndSet(true)) {
                // without the message, which may name the address
                LOG.warning("The file in JITRACE_ADDRESS_DATABASE has entries that cannot be read ("
                        + e.getClass().getSimpleName() + "), so some checks get no place. Download it again.");
            }
            return Optional.empty();
        }
    }

    private static IpAddressLocation place(Map<?, ?> entry) {
        List<?> subdivisions = entry.get("subdivisions") instanceof List<?> list ? list : List.of();
        List<String> divisions = subdivisions.stream()
                .<Object>flatMap(one -> Stream.concat(at(one, "iso_code").stream(), at(one, "names", "en").stream()))
                .map(Object::toString)
                .toList();
        boolean exact = number(entry, "accuracy_radius").orElse(0.0) <= ACCURACY_KILOMETRES_MAX;
        Optional<Cities.Point> point = number(entry, "latitude")
                .flatMap(latitude -> number(entry, "longitude").map(longitude -> new Cities.Point(latitude, longitude)))
                .filter(any -> exact);
        return new IpAddressLocation(
                at(entry, "country", "iso_code")
                        .or(() -> at(entry, "country_code"))
                        .map(Object::toString)
                        .orElse(""),
                divisions,
                point);
    }

    private static Optional<Double> number(Map<?, ?> entry, String name) {
        return at(entry, "location", name)
                .filter(Number.class::isInstance)
                .map(value -> ((Number) value).doubleValue());
    }

    private static Optional<Object> at(Object entry, String... path) {
        Optional<Object> value = Optional.of(entry);
        for (String key : path) {
            value = value.flatMap(outer ->
                    outer instanceof Map<?, ?> map ? Optional.<Object>ofNullable(map.get(key)) : Optional.empty());
        }
        return value;
    }
}
