package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ValidatorCount;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Proposes to add a validator or to remove one. It refuses changes after which too few validators would be left to certify a block: the network would
 * stand still, and a standstill is settled by hand.
 */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class ValidatorChangeService {
    /** How many blocks a new validator may be behind. */
    private static final long BLOCKS_BEHIND_MAX = 2;

    /** A follower fetches blocks twice a second and reports its height once, so a busy chain is always some blocks ahead of it. */
    private static final long BLOCKS_BEHIND_BUSY_CHAIN_MAX = 50;

    private static final long BUSY_AGE_MILLIS_MAX = 2_000;

    private static final String REMOVAL = "− ";

    private final ChainGateway chain;
    private final AdmissionService admissionService;
    private final ProposalService proposalService;
    private final CurrentUser user;

    @Inject
    ValidatorChangeService(
            ChainGateway chain, AdmissionService admissionService, ProposalService proposalService, CurrentUser user) {
        this.chain = chain;
        this.admissionService = admissionService;
        this.proposalService = proposalService;
        this.user = user;
    }

    /** @param written the key that {@code chain.jar join} prints */
    public ProposalService.Outcome add(String written) {
        Optional<VerificationKey> key = VerificationKey.parse(written.strip());
        if (key.isEmpty()) {
            return new ProposalService.NotTaken("network.no-key");
        }
        String name = key.get().name();
        ChainNetworkStatus network = chain.network();
        if (network.validators().stream().anyMatch(known -> known.name().equals(name))) {
            return new ProposalService.NotTaken("network.known-name");
        }
        if (!follows(network, name)) {
            return new ProposalService.NotTaken("network.not-following");
        }
        return propose(
                network,
                "+ " + name,
                Optional.of(key.get().text()),
                Optional.empty(),
                signers(network).size() + 1);
    }

    /** Whether the node of this name has caught up. Behind a balancer the operator may be on that node itself. */
    static boolean follows(ChainNetworkStatus network, String name) {
        boolean busy =
                network.ageMillis().filter(age -> age <= BUSY_AGE_MILLIS_MAX).isPresent();
        long behindMax = busy ? BLOCKS_BEHIND_BUSY_CHAIN_MAX : BLOCKS_BEHIND_MAX;
        if (name.equals(network.self())) {
            return network.validators().stream()
                    .filter(ChainNetworkStatus.Validator::heard)
                    .flatMap(validator -> validator.height().stream())
                    .max(Long::compare)
                    .filter(newest -> network.height() >= newest - behindMax)
                    .isPresent();
        }
        return network.followers().stream()
                .anyMatch(node -> node.name().equals(name) && node.height() >= network.height() - behindMax);
    }

    public ProposalService.Outcome remove(String name) {
        ChainNetworkStatus network = chain.network();
        Optional<ChainNetworkStatus.Validator> leaving = network.validators().stream()
                .filter(known -> known.name().equals(name))
                .findFirst();
        if (leaving.isEmpty()) {
            return new ProposalService.NotTaken("network.unknown-name");
        }
        if (network.validators().size() == 1) {
            return new ProposalService.NotTaken("network.only-one");
        }
        int left = (int)
                signers(network).stream().filter(signer -> !signer.equals(name)).count();
        return propose(network, REMOVAL + name, Optional.empty(), Optional.of(name), left);
    }

    /** Whether this proposal takes a validator out. */
    public static boolean removes(ProposalService.View proposal) {
        return proposal.kind() == GovernanceProposal.Kind.VALIDATOR
                && proposal.about().startsWith(REMOVAL);
    }

    /** @param signers the validators that will sign after the change, as far as this node knows */
    private ProposalService.Outcome propose(
            ChainNetworkStatus network, String about, Optional<String> add, Optional<String> remove, int signers) {
        int size = network.validators().size() + (add.isPresent() ? 1 : -1);
        if (signers < quorum(size)) {
            return new ProposalService.NotTaken("network.too-few");
        }
        if (proposalService.all().stream().anyMatch(ValidatorChangeService::isOpenChange)) {
            return new ProposalService.NotTaken("network.one-at-a-time");
        }
        admissionService.foundOperator(user.required().organisationName());
        return proposalService.propose(
                GovernanceProposal.Kind.VALIDATOR,
                about,
                List.of(new ValidatorChangeStatement(List.of(), add, remove, network.validatorChanges() + 1)),
                CanonicalJson.EMPTY);
    }

    private static boolean isOpenChange(ProposalService.View proposal) {
        return proposal.kind() == GovernanceProposal.Kind.VALIDATOR
                && proposal.state() == GovernanceProposal.State.OPEN;
    }

    /** Those that the next block can rely on. One that has just died still has a recent signature, and a halted one is still heard. */
    static List<String> signers(ChainNetworkStatus network) {
        List<String> missing = ValidatorCount.of(network).missing();
        return network.validators().stream()
                .filter(ChainNetworkStatus.Validator::heard)
                .map(ChainNetworkStatus.Validator::name)
                .filter(name -> !missing.contains(name))
                .toList();
    }

    private static int quorum(int size) {
        return (size + (size - 1) / 3 + 2) / 2;
    }
}
