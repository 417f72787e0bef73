package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.StartRefusedException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Decides which version of the chain's rules a node starts with. It never goes back, because older rules would skip parts of a revocation. */
@ApplicationScoped
public class ChainRulesService {
    private final Databases databases;
    private final ChainRulesRepository chainRulesRepository;

    @Inject
    ChainRulesService(Databases databases, ChainRulesRepository chainRulesRepository) {
        this.databases = databases;
        this.chainRulesRepository = chainRulesRepository;
    }

    /**
     * Stores and returns the version in force. Throws {@link StartRefusedException} if the setting is lower than the stored one.
     *
     * @param waitsForNobody whether no other node can lag behind, so that the newest rules apply without a setting
     */
    public ChainRulesVersion atStart(Optional<ChainRulesVersion> setting, boolean waitsForNobody) {
        return databases.inControlTransaction(() -> {
            ChainRulesVersion stored = chainRulesRepository.stored();
            ChainRulesVersion wanted = setting.orElse(waitsForNobody ? ChainRulesVersion.NEWEST : stored);
            if (wanted.version() < stored.version()) {
                throw new StartRefusedException(
                        "JITRACE_CHAIN_RULES is " + wanted.version() + ", but this installation uses version "
                                + stored.version() + " of the rules: remove the setting");
            }
            chainRulesRepository.raiseTo(wanted);
            return wanted;
        });
    }
}
