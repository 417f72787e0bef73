package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks whether a supplier is authorised to commission a part number now. An authorisation from the manufacturer is checked in the manufacturer's
 * read model. For one from another supplier, every authorisation above it must be valid too, according to the chain's newest checkpoint. The
 * validators check again when the supplier commissions parts.
 */
@ApplicationScoped
public class SupplierAuthorisationChecker {
    private static final String COMMISSION = "commission";

    private final ReadModelQueries readModelQueries;

    private final ChainGateway chain;
    private final Clock clock;
    private final PartnershipRepository partnershipRepository;
    private final PartRepository partRepository;

    @Inject
    SupplierAuthorisationChecker(
            ReadModelQueries readModelQueries,
            ChainGateway chain,
            Clock clock,
            PartnershipRepository partnershipRepository,
            PartRepository partRepository) {
        this.readModelQueries = readModelQueries;

        this.chain = chain;
        this.clock = clock;
        this.partnershipRepository = partnershipRepository;
        this.partRepository = partRepository;
    }

    /** Call it in a transaction on the manufacturer's database. */
    public boolean covers(PartyId party, ProductId product) {
        List<CertifiedAuthorisation> given = authorisations(party, product);
        if (given.isEmpty()) {
            return false;
        }
        Set<String> suppliers = partnershipRepository.ids();
        return given.stream()
                .anyMatch(auth -> !suppliers.contains(auth.byParty().value()) || inForceUpwards(auth.id()));
    }

    /** The specifications that a supplier may read, newest first: without an authorisation in force, none that was written after its last one. */
    List<SpecificationVersion> readableVersions(CodeAllotment allotment) {
        long until = covers(allotment.partyId(), allotment.productId()) ? Long.MAX_VALUE : lastTrusted(allotment);
        return partRepository.versions(allotment.productId()).stream()
                .filter(version -> version.writtenAt() <= until)
                .toList();
    }

    private long lastTrusted(CodeAllotment allotment) {
        Map<String, CertifiedAuthorisation> all = readModelQueries.authorisations().stream()
                .collect(Collectors.toMap(CertifiedAuthorisation::id, auth -> auth));
        return all.values().stream()
                .filter(auth -> auth.toParty().equals(allotment.partyId())
                        && auth.acts().contains(COMMISSION)
                        && auth.covers(allotment.productId()))
                .mapToLong(auth -> end(auth, all))
                .filter(end -> end <= clock.millis())
                .reduce(allotment.grantedAt(), Math::max);
    }

    private static long end(CertifiedAuthorisation auth, Map<String, CertifiedAuthorisation> all) {
        long own = auth.revoked() ? Math.min(auth.revokedAt(), auth.until()) : auth.until();
        CertifiedAuthorisation parent = all.get(auth.parent());
        return parent == null ? own : Math.min(own, end(parent, all));
    }

    private List<CertifiedAuthorisation> authorisations(PartyId party, ProductId product) {
        long now = clock.millis();
        return readModelQueries.authorisations().stream()
                .filter(auth -> auth.toParty().equals(party) && auth.allows(COMMISSION, now) && auth.covers(product))
                .toList();
    }

    private boolean inForceUpwards(String id) {
        long now = clock.millis();
        Optional<String> next = Optional.of(id);
        while (next.isPresent()) {
            Optional<CanonicalJson> auth = chain.state("auth." + next.get()).value();
            boolean inForce = auth.filter(found ->
                            found.get("revoked").isEmpty() && found.whole("from") <= now && now <= found.whole("until"))
                    .isPresent();
            if (!inForce) {
                return false;
            }
            next = auth.flatMap(found -> found.optionalText("parent"));
        }
        return true;
    }
}
