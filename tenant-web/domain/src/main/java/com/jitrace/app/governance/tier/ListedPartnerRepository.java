package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.PartyKey;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** The partners without an organisation, with their sealed keys, in the open database of their brand. */
@Dependent
class ListedPartnerRepository {
    private static final String SEED = "listed seed";

    /** @param organisationId the one that is being made for it, or "" */
    record ListedPartner(
            PartyId partyId, PartyId parent, AuthorisationPreset preset, String keyId, String organisationId) {}

    private final Session session;
    private final Keyring keyring;

    @Inject
    ListedPartnerRepository(Session session, Keyring keyring) {
        this.session = session;
        this.keyring = keyring;
    }

    /** Makes a key for each, and returns the public keys by party. */
    Map<PartyId, PartnerFirstKey> add(OrganisationId brand, List<ListedPartner> added) {
        Map<PartyId, PartnerFirstKey> keys = new HashMap<>();
        List<List<Object>> rows = new ArrayList<>();
        for (ListedPartner one : added) {
            byte[] seed = keyring.newKey();
            keys.put(one.partyId(), PartnerFirstKey.of(one.keyId(), Keyring.publicKey(seed)));
            rows.add(List.of(
                    one.partyId(),
                    one.parent(),
                    one.preset().name(),
                    one.keyId(),
                    keyring.wrapSecret(brand, SEED, one.partyId().value(), seed)));
        }
        Sql.insert(session, "INSERT INTO listed_partner (party_id, parent, preset, key_id, wrapped_seed)", rows, "");
        return keys;
    }

    /** For a partner with an organisation, whose own database is open. */
    PartnerFirstKey addOwnKey(OrganisationId partner, PartyId party, OrganisationId brand) {
        PartyKey key = keyring.partyKey(partner, party, brand);
        return PartnerFirstKey.of(key.keyId(), key.publicKey());
    }

    Optional<ListedPartner> find(PartyId party) {
        return Sql.of(
                        "SELECT party_id, parent, preset, key_id, organisation_id FROM listed_partner WHERE party_id = ?",
                        party)
                .first(session, ListedPartner.class);
    }

    /** Their numbers by parent. */
    Map<PartyId, Long> counts() {
        return Sql.of("SELECT parent, COUNT(*) FROM listed_partner GROUP BY parent")
                .sumsBy(session, PartyId::new);
    }

    /** Names its future organisation, unless it has one; false then. */
    boolean assign(PartyId party, OrganisationId organisation) {
        return Sql.of(
                                "UPDATE listed_partner SET organisation_id = ? WHERE party_id = ? AND organisation_id = ''",
                                organisation.value(),
                                party)
                        .update(session)
                > 0;
    }

    Optional<byte[]> seed(OrganisationId brand, PartyId party) {
        return Sql.of("SELECT wrapped_seed FROM listed_partner WHERE party_id = ?", party)
                .first(session, row -> row.getBytes("wrapped_seed"))
                .map(wrapped -> keyring.unwrapSecret(brand, SEED, party.value(), wrapped));
    }

    boolean remove(PartyId party) {
        return Sql.of("DELETE FROM listed_partner WHERE party_id = ?", party).update(session) > 0;
    }
}
