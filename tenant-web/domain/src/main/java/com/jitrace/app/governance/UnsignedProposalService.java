package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Finds the proposals that the signed-in operator has not signed yet. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class UnsignedProposalService {
    /**
     * A proposal without this operator's signature.
     *
     * @param about the organisation and the number of codes, in words
     */
    public record Unsigned(GovernanceProposal.Kind kind, String about) {}

    private final Databases databases;
    private final OperatorKeys keys;
    private final AccountService accountService;
    private final CurrentUser user;
    private final Clock clock;
    private final ProposalRepository proposalRepository;

    @Inject
    UnsignedProposalService(
            Databases databases,
            OperatorKeys keys,
            AccountService accountService,
            CurrentUser user,
            Clock clock,
            ProposalRepository proposalRepository) {
        this.databases = databases;
        this.keys = keys;
        this.accountService = accountService;
        this.user = user;
        this.clock = clock;
        this.proposalRepository = proposalRepository;
    }

    /** The oldest first, because the operators' own party must be signed before later proposals. */
    public List<Unsigned> all() {
        SignedInUser who = user.required();
        Optional<String> operator = keys.operatorOf(accountService.login(who.accountId()));
        return databases.inControlTransaction(() -> proposalRepository.open(clock.millis()).stream()
                .filter(proposal -> proposalRepository.signatures(proposal).stream()
                        .noneMatch(known -> known.accountId().equals(who.accountId())
                                || operator.filter(known.operator()::equals).isPresent()))
                .map(proposal -> new Unsigned(proposal.kind(), proposal.about()))
                .toList());
    }
}
