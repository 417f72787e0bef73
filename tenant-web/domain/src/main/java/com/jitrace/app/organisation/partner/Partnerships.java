package com.jitrace.app.organisation.partner;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyFilter;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Says for which brands an organisation works now. A party alone gives no access, because it stays for the history. Call it outside transactions. */
@ApplicationScoped
public class Partnerships implements PartyFilter {
    private static final QueryCache.Query<Map<String, StoredState>> STATES = new QueryCache.Query<>("partnership");

    /** @param neverAccepted false for a former partner, also while it has a new offer */
    private record StoredState(PartnershipState state, boolean neverAccepted) {
        static final StoredState NEW = new StoredState(PartnershipState.OFFERED, true);

        boolean isDeclined() {
            return state == PartnershipState.ENDED && neverAccepted;
        }

        boolean isWithin(PartyScope scope) {
            return switch (scope) {
                case ACTIVE -> state == PartnershipState.ACTIVE;
                case ACTIVE_OR_OFFERED -> state != PartnershipState.ENDED;
                case ACTIVE_OR_FORMER -> !neverAccepted;
                case NOT_DECLINED -> !isDeclined();
                case ANY -> true;
            };
        }
    }

    private final Databases databases;
    private final Ids ids;
    private final Organisations organisations;
    private final Accounts accounts;
    private final QueryCache cache;
    private final Events events;

    @Inject
    Partnerships(
            Databases databases,
            Ids ids,
            Organisations organisations,
            Accounts accounts,
            QueryCache cache,
            Events events) {
        this.databases = databases;
        this.ids = ids;
        this.organisations = organisations;
        this.accounts = accounts;
        this.cache = cache;
        this.events = events;
    }

    @Override
    public List<Party> within(PartyScope scope, List<Party> parties) {
        List<String> ofOthers = parties.stream()
                .filter(party -> !party.tenant().equals(party.organisation()))
                .map(Party::id)
                .toList();
        if (ofOthers.isEmpty()) {
            return parties;
        }
        Map<String, StoredState> stored = databases.readControl(session -> stored(session, ofOthers));
        return parties.stream()
                .filter(party -> !ofOthers.contains(party.id())
                        || stored.getOrDefault(party.id(), StoredState.NEW).isWithin(scope))
                .toList();
    }

    /** The organisation's own party, if it is a brand, and those of its partnerships and open offers. */
    public List<Party> lasting(OrganisationId organisation) {
        return organisations.parties(organisation, PartyScope.ACTIVE_OR_OFFERED);
    }

    /** The same for one brand. */
    public Optional<Party> lasting(OrganisationId organisation, OrganisationId brand) {
        return organisations.findParty(organisation, brand, PartyScope.ACTIVE_OR_OFFERED);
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
    public PartnershipState newestState(String party) {
        return databases
                .control(session -> stored(session, List.of(party)))
                .getOrDefault(party, StoredState.NEW)
                .state();
    }

    /** For a partner's party, also a listed one. */
    public boolean hasEnded(String party) {
        return states(List.of(party)).apply(party) == PartnershipState.ENDED;
    }

    /** Those of many partners' parties, in one query. A listed partner that has never ended reads as offered. */
    public Function<String, PartnershipState> states(List<String> parties) {
        Map<String, StoredState> stored = databases.readControl(session -> stored(session, parties));
        return party -> stored.getOrDefault(party, StoredState.NEW).state();
    }

    private Map<String, StoredState> stored(Session session, List<String> parties) {
        return cache.get(
                session,
                STATES,
                parties,
                () -> Sql.of("SELECT party_id, state, never_accepted FROM partnership WHERE party_id IN (?)", parties)
                        .list(
                                session,
                                row -> Map.entry(
                                        row.getString(1),
                                        new StoredState(PartnershipState.valueOf(row.getString(2)), row.getBoolean(3))))
                        .stream()
                        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** For a new party; repeatable. An organisation that this brand has created consents by using its invitation. */
    void begin(Party party) {
        if (databases.control(session -> stored(session, List.of(party.id()))).isEmpty()) {
            boolean created = organisations.payingBrand(party.organisation()).equals(Optional.of(party.tenant()));
            change(party, created ? PartnershipState.ACTIVE : afterOffer(party), false);
        }
    }

    /** Makes a new offer, if this is a party of the brand whose partnership has ended. */
    public void offerAgain(OrganisationId brand, String party) {
        Optional<Party> found = organisations.partyById(Sql.ascii(party));
        found.filter(one -> one.tenant().equals(brand) && !lasts(one))
                .ifPresent(ended -> change(ended, afterOffer(ended), false));
        if (found.isEmpty() && isInDirectory(brand, party) && hasEnded(party)) {
            databases.control(session -> store(session, party, PartnershipState.ACTIVE));
            publish(brand, party, PartnershipState.ACTIVE, false);
        }
    }

    private boolean isInDirectory(OrganisationId brand, String party) {
        return databases.read(
                brand, session -> new PartnershipRepository(session).name(party).isPresent());
    }

    /** A partner without accounts has no data, and nobody who could accept. */
    private PartnershipState afterOffer(Party party) {
        return accounts.having(party.organisation(), Set.of(Role.values())).isEmpty()
                ? PartnershipState.ACTIVE
                : PartnershipState.OFFERED;
    }

    /** For a partner's record that reaches the chain after its offer has ended: its history counts all the same. */
    public void noteRecord(Party party) {
        if (within(PartyScope.NOT_DECLINED, List.of(party)).isEmpty()) {
            databases.control(session -> {
                Sql.of("UPDATE partnership SET never_accepted = FALSE WHERE party_id = ?", party.id())
                        .execute(session);
                return true;
            });
        }
    }

    /** Changes only an offer. */
    public void accept(Party party) {
        boolean accepted = state(party) == PartnershipState.OFFERED
                && databases.control(session -> {
                    List<String> locked = Sql.of(
                                    "SELECT state FROM partnership WHERE party_id = ? FOR UPDATE", party.id())
                            .texts(session);
                    return !locked.contains(PartnershipState.ENDED.name())
                            && store(session, party.id(), PartnershipState.ACTIVE);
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
    public void endListed(OrganisationId brand, String party) {
        if (!hasEnded(party)) {
            databases.control(session ->
                    store(session, party, PartnershipState.ACTIVE) && store(session, party, PartnershipState.ENDED));
            publish(brand, party, PartnershipState.ENDED, false);
        }
    }

    private void change(Party party, PartnershipState state, boolean byPartner) {
        databases.control(session -> store(session, party.id(), state));
        publish(party.tenant(), party.id(), state, byPartner);
    }

    private static boolean store(Session control, String party, PartnershipState state) {
        boolean unaccepted = state != PartnershipState.ACTIVE;
        Sql.of(
                        "INSERT INTO partnership (party_id, state, never_accepted) VALUES (?) ON DUPLICATE KEY UPDATE state = ?, never_accepted = never_accepted AND ?",
                        List.of(party, state.name(), unaccepted),
                        state.name(),
                        unaccepted)
                .execute(control);
        return true;
    }

    private void publish(OrganisationId brand, String party, PartnershipState state, boolean byPartner) {
        databases.of(brand, session -> {
            if (state != PartnershipState.ACTIVE) {
                new PartnershipRepository(session).setReadsCodes(List.of(party), false);
            }
            events.publish(session, new PartnershipChanged(ids.next(), party, state, byPartner));
            return true;
        });
    }
}
