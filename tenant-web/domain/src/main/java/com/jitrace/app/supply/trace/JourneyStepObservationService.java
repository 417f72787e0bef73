package com.jitrace.app.supply.trace;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.chain.entry.LogEntry;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Reads from the public log what a step of a journey observed. The read model does not keep it: a new column would need all blocks read again. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class JourneyStepObservationService {
    private final ChainGateway chain;

    @Inject
    JourneyStepObservationService(ChainGateway chain) {
        this.chain = chain;
    }

    /**
     * The observation's kind, such as {@code damaged}. Empty for other entries, and for the second before a published checkpoint includes it.
     *
     * @param leaf the log index of a journey's step
     */
    public Optional<String> read(long leaf) {
        return chain.proof(leaf)
                .map(proof -> LogEntry.parse(proof.leaf()).statement())
                .flatMap(statement ->
                        statement instanceof ObserveStatement seen ? Optional.of(seen.kind()) : Optional.empty());
    }
}
