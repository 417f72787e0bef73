package com.jitrace.app.organisation.partner;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.PartyScopeFilter;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Says for which brands an organisation works now. A party alone gives no access, because it stays for the history. Call it outside transactions. */
@ApplicationScoped
public class PartnershipService implements PartyScopeFilter {
    private static final QueryCache.Query<Map<PartyId, PartnershipRepository.StoredState>> STATES =
            new QueryCache.Query<>("partnership");

    private final Databases databases;
    private final IdGenerator idGenerator;
    private final OrganisationDirectory organisationDirectory;
    private final AccountService accountService;
    private final QueryCache cache;
    private final EventPublisher eventPublisher;
    private final PartnershipRepository partnershipRepository;

    @Inject
    PartnershipService(
            Databases databases,
            IdGenerator idGenerator,
            OrganisationDirectory organisationDirectory,
            AccountService accountService,
            QueryCache cache,
            EventPublisher eventPublisher,
            PartnershipRepository partnershipRepository) {
        this.databases = databases;
        this.idGenerator = idGenerator;
        this.organisationDirectory = organisationDirectory;
        this.accountService = accountService;
        this.cache = cache;
        this.eventPublisher = eventPublisher;
        this.partnershipRepository = partnershipRepository;
    }

    @Override
    public List<Party> within(PartyScope scope, List<Party> parties) {
        List<PartyId> ofOthers = parties.stream()
                .filter(party -> !party.tenant().equals(party.organisation()))
                .map(Party::id)
                .toList();
        if (ofOthers.isEmpty()) {
            return parties;
        }
        Map<PartyId, PartnershipRepository.StoredState> stored = databases.readOnlyControl(() -> stored(ofOthers));
        return parties.stream()
                .filter(party -> !ofOthers.contains(party.id())
                        || stored.getOrDefault(party.id(), PartnershipRepository.StoredState.NEW)
                                .isWithin(scope))
                .toList();
    }

    /** The organisation's own party, if it is a brand, and those of its partnerships and open offers. */
    public List<Party> lasting(OrganisationId organisation) {
        return organisationDirectory.parties(organisation, PartyScope.ACTIVE_OR_OFFERED);
    }

    /** The same for one brand. */
    public Optional<Party> lasting(OrganisationId organisation, OrganisationId brand) {
        return organisationDirectory.findParty(organisation, brand, PartyScope.ACTIVE_OR_OFFERED);
    }

    public boolean lasts(Party party) {
        return state(party) != PartnershipState.ENDED;
    }

    /** A brand's own party is always active. */
    public PartnershipState state(Party party) {
        return party.tenant().equals(party.organisation())
                ? PartnershipState.ACTIVE
                : states(List.of(party.id())).apply(party.id());
    }

    /** Without the cache, for work that follows a change which another web node may have made. */
    public PartnershipState newestState(Party partner) {
        return newestState(partner.id());
    }

    /** The same by the id of its party. */
    public PartnershipState newestState(PartyId party) {
        return databases
                .inControlTransaction(() -> stored(List.of(party)))
                .getOrDefault(party, PartnershipRepository.StoredState.NEW)
                .state();
    }

    /** For a partner's party, also a listed one. */
    public boolean hasEnded(PartyId party) {
        return states(List.of(party)).apply(party) == PartnershipState.ENDED;
    }

    /** Those of many partners' parties, in one query. A listed partner that has never ended reads as offered. */
    public Function<PartyId, PartnershipState> states(List<PartyId> parties) {
        Map<PartyId, PartnershipRepository.StoredState> stored = databases.readOnlyControl(() -> stored(parties));
        return party -> stored.getOrDefault(party, PartnershipRepository.StoredState.NEW)
                .state();
    }

    private Map<PartyId, PartnershipRepository.StoredState> stored(List<PartyId> parties) {
        return cache.get(
                STATES,
                parties,
                () -> partnershipRepository.states(parties).stream()
                        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** For a new party; repeatable. An organisation that this brand has created consents by using its invitation. */
    void begin(Party party) {
        if (databases.inControlTransaction(() -> stored(List.of(party.id()))).isEmpty()) {
            boolean created =
                    organisationDirectory.payingBrand(party.organisation()).equals(Optional.of(party.tenant()));
            change(party, created ? PartnershipState.ACTIVE : afterOffer(party), false);
        }
    }

    /** Makes a new offer, if this is a party of the brand whose partnership has ended. */
    public void offerAgain(OrganisationId brand, PartyId party) {
        Optional<Party> found = organisationDirectory.partyById(party);
        found.filter(one -> one.tenant().equals(brand) && !lasts(one))
                .ifPresent(ended -> change(ended, afterOffer(ended), false));
        if (found.isEmpty() && isInDirectory(brand, party) && hasEnded(party)) {
            databases.inControlTransaction(() -> partnershipRepository.storeState(party, PartnershipState.ACTIVE));
            publish(brand, party, PartnershipState.ACTIVE, false);
        }
    }

    private boolean isInDirectory(OrganisationId brand, PartyId party) {
        return databases.readOnly(brand, () -> partnershipRepository.name(party).isPresent());
    }

    /** A partner without accounts has no data, and nobody who could accept. */
    private PartnershipState afterOffer(Party party) {
        return accountService
                        .having(party.organisation(), Set.of(Role.values()))
                        .isEmpty()
                ? PartnershipState.ACTIVE
                : PartnershipState.OFFERED;
    }

    /** For a partner's record that reaches the chain after its offer has ended: its history counts all the same. */
    public void noteRecord(Party party) {
        if (within(PartyScope.NOT_DECLINED, List.of(party)).isEmpty()) {
            databases.inControlTransaction(() -> {
                partnershipRepository.markAccepted(party.id());
                return true;
            });
        }
    }

    /** Changes only an offer. */
    public void accept(Party party) {
        boolean accepted = state(party) == PartnershipState.OFFERED
                && databases.inControlTransaction(() -> {
                    List<String> locked = partnershipRepository.lockState(party.id());
                    return !locked.contains(PartnershipState.ENDED.name())
                            && partnershipRepository.storeState(party.id(), PartnershipState.ACTIVE);
                });
        if (accepted) {
            publish(party.tenant(), party.id(), PartnershipState.ACTIVE, true);
        }
    }

    /** The caller revokes its authorisations. */
    public void end(Party party, boolean byPartner) {
        if (lasts(party)) {
            change(party, PartnershipState.ENDED, byPartner);
        }
    }

    /** The same for a listed partner of this brand. It has had no offer to accept, so its history counts if it signs in later. */
    public void endListed(OrganisationId brand, PartyId party) {
        if (!hasEnded(party)) {
            databases.inControlTransaction(() -> partnershipRepository.storeState(party, PartnershipState.ACTIVE)
                    && partnershipRepository.storeState(party, PartnershipState.ENDED));
            publish(brand, party, PartnershipState.ENDED, false);
        }
    }

    private void change(Party party, PartnershipState state, boolean byPartner) {
        databases.inControlTransaction(() -> partnershipRepository.storeState(party.id(), state));
        publish(party.tenant(), party.id(), state, byPartner);
    }

    private void publish(OrganisationId brand, PartyId party, PartnershipState state, boolean byPartner) {
        databases.inTransaction(brand, () -> {
            if (state != PartnershipState.ACTIVE) {
                partnershipRepository.setReadsCodes(List.of(party), false);
            }
            eventPublisher.publish(new PartnershipChangedEvent(idGenerator.next(), party.value(), state, byPartner));
            return true;
        });
    }
}
