package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.EquivocationStatement;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Sends the evidence of a validator's double signature to the chain, where everyone can see it and the validator is flagged. Every validator checks
 * both signatures, so any party may send it. Removing the validator needs a proposal.
 */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class EquivocationReportService {
    private final ChainGateway chain;
    private final Databases databases;

    private final Outbox outbox;
    private final CurrentUser user;
    private final OrganisationKeyRepository organisationKeyRepository;

    @Inject
    EquivocationReportService(
            ChainGateway chain,
            Databases databases,
            Outbox outbox,
            CurrentUser user,
            OrganisationKeyRepository organisationKeyRepository) {
        this.chain = chain;
        this.databases = databases;
        this.outbox = outbox;
        this.user = user;
        this.organisationKeyRepository = organisationKeyRepository;
    }

    /**
     * Sends this node's evidence against a key.
     *
     * @param vkey C2SP verification key, as in the state of the network
     * @return the id of the row in the operators' outbox; empty if this node has no evidence against the key, or the chain has it already
     */
    public Optional<Long> accuse(String vkey) {
        SignedInUser who = user.required();
        return chain.network().evidence().stream()
                .filter(lie -> lie.vkey().equals(vkey) && !lie.entered())
                .findFirst()
                .map(lie -> databases.inTransaction(
                        who.organisation(),
                        () -> outbox.add(
                                who.organisation(),
                                organisationKeyRepository.partyKeys().stream()
                                        .findFirst()
                                        .orElseThrow(() -> new IllegalStateException("the operator has no party yet"))
                                        .partyId(),
                                "evidence",
                                who,
                                List.of(statement(lie)))));
    }

    private static EquivocationStatement statement(ChainNetworkStatus.Evidence lie) {
        return new EquivocationStatement(
                lie.vkey(),
                new EquivocationStatement.Exhibit(lie.first(), Optional.empty()),
                new EquivocationStatement.Exhibit(lie.second(), Optional.empty()));
    }
}
