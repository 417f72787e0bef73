package com.jitrace.app.organisation.key;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Reads and writes the tables {@code organisation_key} and {@code party_key} in the open database. */
@Dependent
public class OrganisationKeyRepository {

    private final Session session;

    @Inject
    OrganisationKeyRepository(Session session) {
        this.session = session;
    }

    /** The keys of all parties as which this organisation can sign. */
    public List<PartyKey> partyKeys() {
        return session.createQuery("from PartyKey k order by k.partyId", PartyKey.class)
                .list();
    }

    /** The parties as which the organisation of the open database can sign. */
    public Set<PartyId> parties() {
        return Set.copyOf(Sql.of("SELECT party_id FROM party_key").ids(session, PartyId::new));
    }

    public Optional<PartyKey> findPartyKey(PartyId id) {
        return Optional.ofNullable(session.find(PartyKey.class, Sql.ascii(id)));
    }

    void insert(PartyKey partyKey) {
        session.persist(partyKey);
    }

    Optional<OrganisationEncryptionKey> findOrganisationKey(int id) {
        return Optional.ofNullable(session.find(OrganisationEncryptionKey.class, id));
    }

    void setWrappedKey(byte[] wrapped) {
        Sql.of("UPDATE organisation_key SET wrapped = ? WHERE id = ?", wrapped, OrganisationEncryptionKey.ONLY)
                .execute(session);
    }

    void insert(OrganisationEncryptionKey organisationKey) {
        session.persist(organisationKey);
    }
}
