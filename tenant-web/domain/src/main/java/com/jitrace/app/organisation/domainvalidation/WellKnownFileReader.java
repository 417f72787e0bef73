package com.jitrace.app.organisation.domainvalidation;

import com.jitrace.app.outbound.OutboundException;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundRequest;
import com.jitrace.app.outbound.OutboundResponse;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Reads https://DOMAIN/.well-known/jitrace.txt. One redirect between the name with and without "www." is followed, no other. */
record WellKnownFileReader(OutboundGuard guard) {
    static final String PATH = "/.well-known/jitrace.txt";

    private static final Logger LOG = Logger.getLogger(WellKnownFileReader.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int FILE_BYTES_MAX = 16_384;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 307, 308);
    private static final String WWW = "www.";

    /** The content without a byte-order mark and surrounding blanks; empty when there is none or no public web server answers. */
    Optional<String> read(String domain) {
        try {
            OutboundResponse answer = ask(domain);
            String other = domain.startsWith(WWW) ? domain.substring(WWW.length()) : WWW + domain;
            if (REDIRECTS.contains(answer.status())
                    && address(other).equalsIgnoreCase(answer.header("Location").orElse(""))) {
                answer = ask(other);
            }
            return answer.status() == 200
                    ? Optional.of(answer.text().replace("\uFEFF", "").strip())
                    : Optional.empty();
        } catch (OutboundException | URISyntaxException absent) {
            LOG.log(Level.FINE, "no token at https://" + domain, absent);
            return Optional.empty();
        }
    }

    private OutboundResponse ask(String domain) throws OutboundException, URISyntaxException {
        return guard.sendForExcerpt(
                OutboundRequest.of("GET", new URI(address(domain)), Map.of("Accept", "text/plain, */*"), new byte[0])
                        .limited(TIMEOUT, FILE_BYTES_MAX));
    }

    private static String address(String domain) {
        return "https://" + domain + PATH;
    }
}
