package com.jitrace.app.organisation.domainvalidation;

import com.jitrace.app.outbound.OutboundGuard;
import java.util.Optional;

/** Looks for the token in the DNS, then at the domain's web server. */
public final class DomainTokenDnsLookup implements DomainTokenLookup {
    private final TxtRecordReader records;
    private final WellKnownFileReader file;

    /** @param nameServer host, or host:port, of the name server to ask; empty for those of this machine */
    public DomainTokenDnsLookup(Optional<String> nameServer, OutboundGuard guard) {
        records = new TxtRecordReader(nameServer);
        file = new WellKnownFileReader(guard);
    }

    @Override
    public Optional<Found> look(String domain, String token) {
        if (records.of("_jitrace." + domain).contains(token)) {
            return Optional.of(Found.DNS);
        }
        return file.read(domain).filter(token::equals).map(found -> Found.HTTPS);
    }
}
