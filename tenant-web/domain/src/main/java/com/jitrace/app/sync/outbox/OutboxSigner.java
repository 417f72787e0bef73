package com.jitrace.app.sync.outbox;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.key.PartyKey;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Signs decisions. Sales that follow each other share a batch, because its signature and its place in a block cost more than they do. Other decisions
 * do not: a refused batch could be submitted again by a validator that has seen it, and only a sale certainly cannot happen twice.
 */
@ApplicationScoped
class OutboxSigner {
    private static final long VALID_MILLIS = 300_000;

    /** Well below the chain's limits, so that no batch is refused for being shared. */
    private static final int SHARED_ENTRIES_MAX = ChainLimits.BATCH_ENTRIES_MAX / 2;

    private static final int SHARED_CHARACTERS_MAX = ChainLimits.BATCH_BYTES_MAX / 8;
    private static final int SHARED_TOUCHES_MAX = ChainLimits.BLOCK_TOUCHES_MAX / 8;

    private final Keyring keyring;
    private final ChainGateway chain;
    private final Clock clock;
    private final RandomGenerator random;
    private final PendingCountersignatureService pendingCountersignatureService;
    private final OrganisationKeyRepository organisationKeyRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    OutboxSigner(
            Keyring keyring,
            ChainGateway chain,
            Clock clock,
            RandomGenerator random,
            PendingCountersignatureService pendingCountersignatureService,
            OrganisationKeyRepository organisationKeyRepository,
            OutboxRepository outboxRepository) {
        this.pendingCountersignatureService = pendingCountersignatureService;
        this.keyring = keyring;
        this.chain = chain;
        this.clock = clock;
        this.random = random;
        this.organisationKeyRepository = organisationKeyRepository;
        this.outboxRepository = outboxRepository;
    }

    /** @param decisions oldest first */
    void signTogether(OrganisationId organisation, List<OutboxRepository.Decision> decisions) {
        sign(organisation, groups(pendingCountersignatureService.holdWhereNeeded(decisions)));
    }

    /** For a decision that the chain sent back, because the brand's own key has changed or its signature has expired. */
    void askForCountersignature(OutboxRepository.Decision decision) {
        pendingCountersignatureService.hold(decision);
    }

    void signEach(OrganisationId organisation, List<OutboxRepository.Decision> decisions) {
        sign(organisation, decisions.stream().map(List::of).toList());
    }

    private static List<List<OutboxRepository.Decision>> groups(List<OutboxRepository.Decision> decisions) {
        List<List<OutboxRepository.Decision>> groups = new ArrayList<>();
        Size size = Size.NONE;
        for (OutboxRepository.Decision next : decisions) {
            size = size.plus(next);
            if (groups.isEmpty() || !size.fits() || !mayShare(groups.getLast().getFirst(), next)) {
                groups.add(new ArrayList<>());
                size = Size.NONE.plus(next);
            }
            groups.getLast().add(next);
        }
        return groups;
    }

    private static boolean mayShare(OutboxRepository.Decision one, OutboxRepository.Decision other) {
        return one.onlySells() && other.onlySells() && one.partyId().equals(other.partyId());
    }

    private record Size(int entries, int characters, long touches) {
        static final Size NONE = new Size(0, 0, 0);

        Size plus(OutboxRepository.Decision decision) {
            return new Size(
                    entries + decision.statements().size(),
                    characters + decision.characters(),
                    touches
                            + decision.statements().stream()
                                    .mapToLong(Statement::touches)
                                    .sum());
        }

        boolean fits() {
            return entries <= SHARED_ENTRIES_MAX
                    && characters <= SHARED_CHARACTERS_MAX
                    && touches <= SHARED_TOUCHES_MAX;
        }
    }

    private void sign(OrganisationId organisation, List<List<OutboxRepository.Decision>> groups) {
        Map<PartyId, BatchSigner> signers = new HashMap<>();
        long notAfter = Math.max(clock.millis(), chain.head().time()) + VALID_MILLIS;
        for (List<OutboxRepository.Decision> group : groups) {
            SignedBatch batch = signers.computeIfAbsent(
                            group.getFirst().partyId(), party -> signer(organisation, party))
                    .sign(
                            OrganisationId.random(random).value(),
                            notAfter,
                            group.stream()
                                    .flatMap(decision -> decision.statements().stream())
                                    .toList());
            outboxRepository.signed(group, batch, notAfter, clock.millis());
        }
    }

    private BatchSigner signer(OrganisationId organisation, PartyId party) {
        PartyKey key = organisationKeyRepository.findPartyKey(party).orElseThrow();
        return new BatchSigner(
                chain.genesis().chainId(),
                key.partyId().value(),
                key.keyId(),
                SecretKey.ofSeed(keyring.seed(organisation, key)));
    }
}
