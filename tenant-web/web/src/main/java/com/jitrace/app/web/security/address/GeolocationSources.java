package com.jitrace.app.web.security.address;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.IpAddressLocation;
import com.jitrace.app.geo.IpGeolocationDatabase;
import com.jitrace.app.geo.Regions;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the operator has named for guessing a client's region.
 *
 * @param headers none; one with a code like CN-GD or CN; or one with the country and one with its region
 */
public record GeolocationSources(List<String> headers, Optional<IpGeolocationDatabase> database) {
    private static final String GUESS = "jitrace.region-guess";
    private static final int VALUE_CHARACTERS_MAX = 80;

    /** Put off until it is asked for, because most requests are no checks. */
    private record Guess(Supplier<Optional<String>> region) {}

    public GeolocationSources {
        headers = List.copyOf(headers);
    }

    /** Reads the settings JITRACE_REGION_HEADERS and JITRACE_ADDRESS_DATABASE, and opens the file. */
    public static GeolocationSources read(Optional<String> headers, Optional<String> file) {
        List<String> names = headers.map(list -> List.of(list.strip().split("\\s*,\\s*", -1)))
                .orElse(List.of());
        if (names.size() > 2 || !names.stream().allMatch(name -> name.matches("[A-Za-z0-9-]+"))) {
            throw new IllegalArgumentException("JITRACE_REGION_HEADERS must name one header, like X-Region, or those of"
                    + " country and region, like CF-IPCountry,CF-Region-Code");
        }
        return new GeolocationSources(names, file.map(Path::of).map(GeolocationSources::open));
    }

    private static IpGeolocationDatabase open(Path file) {
        try {
            return IpGeolocationDatabase.open(file);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "JITRACE_ADDRESS_DATABASE names " + file + ", which cannot be read as an MMDB file: download and"
                            + " unpack it again, or remove the setting",
                    e);
        }
    }

    /** Prepares {@link #guess} for a request whose {@link ClientAddress} is known. */
    public void attach(HttpServletRequest request, TrustedProxies proxies) {
        request.setAttribute(GUESS, new Guess(() -> best(request, proxies)));
    }

    public boolean isEmpty() {
        return headers.isEmpty() && database.isEmpty();
    }

    /** The file may know the region within the proxy's country. */
    private Optional<String> best(HttpServletRequest request, TrustedProxies proxies) {
        Optional<String> named = named(request, proxies);
        return named.filter(Regions::known)
                .or(() -> lookedUp(request).filter(place -> AreaHierarchy.contains(named.orElse("*"), place)))
                .or(() -> named);
    }

    /** The region or country from which the request seems to come, or "". */
    public static String guess(HttpServletRequest request) {
        return request.getAttribute(GUESS) instanceof Guess guess
                ? guess.region().get().orElse("")
                : "";
    }

    private Optional<String> named(HttpServletRequest request, TrustedProxies proxies) {
        if (headers.isEmpty()
                || ClientAddress.peer(request).filter(proxies::trusts).isEmpty()) {
            return Optional.empty();
        }
        String country = headers.size() == 2 ? value(request, headers.getFirst()) : "";
        return new IpAddressLocation(country, List.of(value(request, headers.getLast())), Optional.empty()).region();
    }

    /** A header that comes twice was also sent by the client, and nothing tells which line is the proxy's. */
    private static String value(HttpServletRequest request, String header) {
        List<String> lines = ClientAddress.lines(request, header);
        return lines.size() == 1 && lines.getFirst().length() <= VALUE_CHARACTERS_MAX ? lines.getFirst() : "";
    }

    private Optional<String> lookedUp(HttpServletRequest request) {
        return database.flatMap(
                file -> IpNetwork.address(ClientAddress.of(request)).flatMap(file::region));
    }
}
