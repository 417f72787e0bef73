package com.jitrace.app.organisation.key;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.hibernate.Session;

/** Creates, stores and unwraps an organisation's keys, in a transaction on that organisation's database. */
@ApplicationScoped
public class Keyring {
    private static final int KEY_BYTES = 32;

    private final KeyEncryptionKey kek;
    private final Clock clock;
    private final RandomGenerator random;

    @Inject
    Keyring(KeyEncryptionKey kek, Clock clock, RandomGenerator random) {
        this.kek = kek;
        this.clock = clock;
        this.random = random;
    }

    /** The party's signing key; the first call creates it. */
    public PartyKey partyKey(Session session, OrganisationId organisation, String partyId, OrganisationId tenant) {
        PartyKey found = session.find(PartyKey.class, partyId);
        return found != null
                ? found
                : takeOver(
                        session,
                        organisation,
                        partyId,
                        tenant,
                        OrganisationId.random(random).value(),
                        random());
    }

    /** Stores the key of a party that is on the chain already; repeatable. */
    public PartyKey takeOver(
            Session session,
            OrganisationId organisation,
            String partyId,
            OrganisationId tenant,
            String keyId,
            byte[] seed) {
        PartyKey found = session.find(PartyKey.class, partyId);
        if (found != null) {
            return found;
        }
        PartyKey added = new PartyKey(
                partyId,
                tenant.value(),
                keyId,
                publicKey(seed),
                Wrapping.wrap(
                        organisationKey(session, organisation),
                        seed,
                        organisation.value(),
                        "party seed",
                        partyId,
                        random),
                clock.millis());
        session.persist(added);
        return added;
    }

    /** The raw Ed25519 public key (32 bytes) of a seed. */
    public static byte[] publicKey(byte[] seed) {
        return new Ed25519PrivateKeyParameters(seed).generatePublicKey().getEncoded();
    }

    /** The keys of all parties as which this organisation can sign. */
    public List<PartyKey> partyKeys(Session session) {
        return session.createQuery("from PartyKey k order by k.partyId", PartyKey.class)
                .list();
    }

    /** The Ed25519 seed (32 bytes) of a party's key; throws when this organisation has no such party. */
    public byte[] seed(Session session, OrganisationId organisation, PartyKey key) {
        return Wrapping.unwrap(
                organisationKey(session, organisation),
                key.wrappedSeed(),
                organisation.value(),
                "party seed",
                key.partyId());
    }

    /** A new random key (32 bytes). */
    public byte[] newKey() {
        return random();
    }

    public DerivedKeys derived(Session session, OrganisationId organisation) {
        return new DerivedKeys(organisationKey(session, organisation));
    }

    /** Wraps the key of a batch of codes for storage beside the batch. */
    public byte[] wrapBatchKey(Session session, OrganisationId organisation, String ref, byte[] batchKey) {
        return Wrapping.wrap(
                organisationKey(session, organisation), batchKey, organisation.value(), "batch key", ref, random);
    }

    public byte[] unwrapBatchKey(Session session, OrganisationId organisation, String ref, byte[] wrapped) {
        return Wrapping.unwrap(organisationKey(session, organisation), wrapped, organisation.value(), "batch key", ref);
    }

    /** Wraps a secret of a connection; it opens only with the same kind and name. */
    public byte[] wrapSecret(Session session, OrganisationId organisation, String kind, String name, byte[] secret) {
        return Wrapping.wrap(organisationKey(session, organisation), secret, organisation.value(), kind, name, random);
    }

    public byte[] unwrapSecret(Session session, OrganisationId organisation, String kind, String name, byte[] wrapped) {
        return Wrapping.unwrap(organisationKey(session, organisation), wrapped, organisation.value(), kind, name);
    }

    /** Wraps the organisation's key, if it has one, with the present key-encryption key. */
    void rewrap(Session session, OrganisationId organisation, KeyEncryptionKey previous) {
        OrganisationKey found = session.find(OrganisationKey.class, OrganisationKey.ONLY);
        if (found != null) {
            byte[] key = Wrapping.unwrapWithEither(
                    previous.bytes(), kek.bytes(), found.wrapped(), organisation.value(), "organisation key", "");
            Sql.of(
                            "UPDATE organisation_key SET wrapped = ? WHERE id = ?",
                            Wrapping.wrap(kek.bytes(), key, organisation.value(), "organisation key", "", random),
                            OrganisationKey.ONLY)
                    .execute(session);
        }
    }

    /** False if the organisation has no key yet; throws if its key does not open. */
    boolean opens(Session session, OrganisationId organisation) {
        return session.find(OrganisationKey.class, OrganisationKey.ONLY) != null
                && organisationKey(session, organisation).length == KEY_BYTES;
    }

    private byte[] organisationKey(Session session, OrganisationId organisation) {
        OrganisationKey found = session.find(OrganisationKey.class, OrganisationKey.ONLY);
        if (found != null) {
            return Wrapping.unwrap(kek.bytes(), found.wrapped(), organisation.value(), "organisation key", "");
        }
        byte[] key = random();
        session.persist(new OrganisationKey(
                Wrapping.wrap(kek.bytes(), key, organisation.value(), "organisation key", "", random), clock.millis()));
        return key;
    }

    private byte[] random() {
        byte[] bytes = new byte[KEY_BYTES];
        random.nextBytes(bytes);
        return bytes;
    }

    /** The parties as which the organisation of this session can sign. */
    public static Set<String> parties(Session session) {
        return Set.copyOf(Sql.of("SELECT party_id FROM party_key").texts(session));
    }
}
