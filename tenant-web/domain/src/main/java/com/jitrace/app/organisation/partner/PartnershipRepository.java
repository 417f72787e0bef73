package com.jitrace.app.organisation.partner;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** What a brand's directory says about its partners, in the caller's transaction on its database. */
@Dependent
public class PartnershipRepository {
    /** @param neverAccepted false for a former partner, also while it has a new offer */
    record StoredState(PartnershipState state, boolean neverAccepted) {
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

    /** The names of a partner and of another one that it may see. */
    public record VisibleName(String partner, String sees) {}

    private final Session session;

    @Inject
    PartnershipRepository(Session session) {
        this.session = session;
    }

    /** Empty for the brand itself and for strangers. */
    public Optional<String> name(PartyId party) {
        return Sql.of("SELECT name FROM partner WHERE party_id = ?", party)
                .first(session, row -> row.getString("name"));
    }

    /** The same for many parties in one query. */
    public Map<PartyId, String> names(Collection<PartyId> parties) {
        return Sql.of("SELECT party_id, name FROM partner WHERE party_id IN (?)", parties)
                .list(session, row -> Map.entry(new PartyId(row.getString("party_id")), row.getString("name")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public Set<PartyId> calledSilentAmong(Collection<PartyId> parties) {
        return Set.copyOf(Sql.of("SELECT party_id FROM partner WHERE silent AND party_id IN (?)", parties)
                .ids(session, PartyId::new));
    }

    public void setSilent(PartyId party, boolean silent) {
        Sql.of("UPDATE partner SET silent = ? WHERE party_id = ?", silent, party)
                .execute(session);
    }

    /** The parties whose EPCIS events may have the codes of their goods. */
    public Set<PartyId> codeReaders() {
        return Set.copyOf(
                Sql.of("SELECT party_id FROM partner WHERE reads_codes").ids(session, PartyId::new));
    }

    public Set<String> codeReadersAmong(Collection<PartyId> parties) {
        return Set.copyOf(Sql.of("SELECT party_id FROM partner WHERE reads_codes AND party_id IN (?)", parties)
                .texts(session));
    }

    public void setReadsCodes(Collection<PartyId> parties, boolean reads) {
        Sql.of("UPDATE partner SET reads_codes = ? WHERE party_id IN (?)", reads, parties)
                .execute(session);
    }

    public Set<String> ids() {
        return session.createQuery("select p.partyId from Partner p", String.class).stream()
                .collect(Collectors.toSet());
    }

    /** The partner's name, if the party is in this directory. */
    public Optional<String> nameOf(PartyId partyId) {
        return Optional.ofNullable(session.find(Partner.class, Sql.ascii(partyId)))
                .map(Partner::name);
    }

    /** The parties that a partner can see as addressees: those that the brand chose, the one above it and those below it. */
    Set<PartyId> seen(PartyId partyId) {
        return Set.copyOf(Sql.of(
                        "SELECT sees_party_id FROM partner_addressee WHERE party_id = ? UNION SELECT party_id FROM partner WHERE parent = ?"
                                + " UNION SELECT parent FROM partner WHERE party_id = ? AND parent <> ''",
                        partyId,
                        partyId,
                        partyId)
                .ids(session, PartyId::new));
    }

    boolean storeState(PartyId party, PartnershipState state) {
        boolean unaccepted = state != PartnershipState.ACTIVE;
        Sql.of(
                        "INSERT INTO partnership (party_id, state, never_accepted) VALUES (?) ON DUPLICATE KEY UPDATE state = ?, never_accepted = never_accepted AND ?",
                        List.of(party, state.name(), unaccepted),
                        state.name(),
                        unaccepted)
                .execute(session);
        return true;
    }

    /** "" for the organisation itself. */
    public String partnerName(Object party) {
        return String.join(
                "", Sql.of("SELECT name FROM partner WHERE party_id = ?", party).texts(session));
    }

    public Optional<PartyId> findId(PartyId addressee, PartyId custodian) {
        return Sql.of(
                        "SELECT party_id FROM partner WHERE party_id = ?",
                        addressee.isEmpty() ? custodian.value() : addressee.value())
                .texts(session)
                .stream()
                .map(PartyId::new)
                .findFirst();
    }

    public List<PartyId> matchingIds(PartyId party) {
        return Sql.of("SELECT party_id FROM partner WHERE party_id = ?", party).ids(session, PartyId::new);
    }

    public void deleteVisiblePartners(PartyId partyId) {
        session.createMutationQuery("delete from PartnerVisibilityGrant v where v.id.partyId = :party")
                .setParameter("party", Sql.ascii(partyId))
                .executeUpdate();
    }

    public void insert(PartnerVisibilityGrant visiblePartner) {
        session.persist(visiblePartner);
    }

    public List<VisibleName> visiblePartnerNames() {
        return session.createQuery(
                        "select p.name, o.name from PartnerVisibilityGrant v, Partner p, Partner o where p.partyId = v.id.partyId"
                                + " and o.partyId = v.id.seesPartyId order by p.name, o.name",
                        VisibleName.class)
                .list();
    }

    Optional<Partner> findPartner(String id) {
        return Optional.ofNullable(session.find(Partner.class, id));
    }

    List<Map.Entry<PartyId, StoredState>> states(List<PartyId> parties) {
        return Sql.of("SELECT party_id, state, never_accepted FROM partnership WHERE party_id IN (?)", parties)
                .list(
                        session,
                        row -> Map.entry(
                                new PartyId(row.getString("party_id")),
                                new StoredState(
                                        PartnershipState.valueOf(row.getString("state")),
                                        row.getBoolean("never_accepted"))));
    }

    void markAccepted(PartyId partyId) {
        Sql.of("UPDATE partnership SET never_accepted = FALSE WHERE party_id = ?", partyId)
                .execute(session);
    }

    List<String> lockState(PartyId partyId) {
        return Sql.of("SELECT state FROM partnership WHERE party_id = ? FOR UPDATE", partyId)
                .texts(session);
    }
}
