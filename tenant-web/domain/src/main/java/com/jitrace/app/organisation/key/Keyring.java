package com.jitrace.app.organisation.key;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;

/** Creates, stores and unwraps an organisation's keys, in a transaction on that organisation's database. */
@ApplicationScoped
public class Keyring {
    private static final int KEY_BYTES = 32;

    private final KeyEncryptionKey kek;
    private final Clock clock;
    private final RandomGenerator random;
    private final OrganisationKeyRepository organisationKeyRepository;

    @Inject
    Keyring(
            KeyEncryptionKey kek,
            Clock clock,
            RandomGenerator random,
            OrganisationKeyRepository organisationKeyRepository) {
        this.kek = kek;
        this.clock = clock;
        this.random = random;
        this.organisationKeyRepository = organisationKeyRepository;
    }

    /** The party's signing key; the first call creates it. */
    public PartyKey partyKey(OrganisationId organisation, PartyId partyId, OrganisationId tenant) {
        return organisationKeyRepository
                .findPartyKey(partyId)
                .orElseGet(() -> takeOver(
                        organisation,
                        partyId,
                        tenant,
                        OrganisationId.random(random).value(),
                        random()));
    }

    /** Stores the key of a party that is on the chain already; repeatable. */
    public PartyKey takeOver(
            OrganisationId organisation, PartyId partyId, OrganisationId tenant, String keyId, byte[] seed) {
        Optional<PartyKey> found = organisationKeyRepository.findPartyKey(partyId);
        if (found.isPresent()) {
            return found.get();
        }
        PartyKey added = new PartyKey(
                partyId,
                tenant.value(),
                keyId,
                publicKey(seed),
                KeyWrapper.wrap(
                        organisationKey(organisation),
                        seed,
                        organisation.value(),
                        "party seed",
                        partyId.value(),
                        random),
                clock.millis());
        organisationKeyRepository.insert(added);
        return added;
    }

    /** The raw Ed25519 public key (32 bytes) of a seed. */
    public static byte[] publicKey(byte[] seed) {
        return new Ed25519PrivateKeyParameters(seed).generatePublicKey().getEncoded();
    }

    /** The Ed25519 seed (32 bytes) of a party's key; throws when this organisation has no such party. */
    public byte[] seed(OrganisationId organisation, PartyKey key) {
        return KeyWrapper.unwrap(
                organisationKey(organisation),
                key.wrappedSeed(),
                organisation.value(),
                "party seed",
                key.partyId().value());
    }

    /** A new random key (32 bytes). */
    public byte[] newKey() {
        return random();
    }

    public DerivedKeys derived(OrganisationId organisation) {
        return new DerivedKeys(organisationKey(organisation));
    }

    /** Wraps the key of a batch of codes for storage beside the batch. */
    public byte[] wrapBatchKey(OrganisationId organisation, BatchRef ref, byte[] batchKey) {
        return KeyWrapper.wrap(
                organisationKey(organisation), batchKey, organisation.value(), "batch key", ref.value(), random);
    }

    public byte[] unwrapBatchKey(OrganisationId organisation, BatchRef ref, byte[] wrapped) {
        return KeyWrapper.unwrap(
                organisationKey(organisation), wrapped, organisation.value(), "batch key", ref.value());
    }

    /** Wraps a secret of a connection; it opens only with the same kind and name. */
    public byte[] wrapSecret(OrganisationId organisation, String kind, String name, byte[] secret) {
        return KeyWrapper.wrap(organisationKey(organisation), secret, organisation.value(), kind, name, random);
    }

    public byte[] unwrapSecret(OrganisationId organisation, String kind, String name, byte[] wrapped) {
        return KeyWrapper.unwrap(organisationKey(organisation), wrapped, organisation.value(), kind, name);
    }

    /** Wraps the organisation's key, if it has one, with the present key-encryption key. */
    void rewrap(OrganisationId organisation, KeyEncryptionKey previous) {
        Optional<OrganisationEncryptionKey> found =
                organisationKeyRepository.findOrganisationKey(OrganisationEncryptionKey.ONLY);
        if (found.isPresent()) {
            byte[] key = KeyWrapper.unwrapWithEither(
                    previous.bytes(), kek.bytes(), found.get().wrapped(), organisation.value(), "organisation key", "");
            organisationKeyRepository.setWrappedKey(
                    KeyWrapper.wrap(kek.bytes(), key, organisation.value(), "organisation key", "", random));
        }
    }

    /** False if the organisation has no key yet; throws if its key does not open. */
    boolean opens(OrganisationId organisation) {
        return organisationKeyRepository
                        .findOrganisationKey(OrganisationEncryptionKey.ONLY)
                        .isPresent()
                && organisationKey(organisation).length == KEY_BYTES;
    }

    private byte[] organisationKey(OrganisationId organisation) {
        Optional<OrganisationEncryptionKey> found =
                organisationKeyRepository.findOrganisationKey(OrganisationEncryptionKey.ONLY);
        if (found.isPresent()) {
            return KeyWrapper.unwrap(kek.bytes(), found.get().wrapped(), organisation.value(), "organisation key", "");
        }
        byte[] key = random();
        organisationKeyRepository.insert(new OrganisationEncryptionKey(
                KeyWrapper.wrap(kek.bytes(), key, organisation.value(), "organisation key", "", random),
                clock.millis()));
        return key;
    }

    private byte[] random() {
        byte[] bytes = new byte[KEY_BYTES];
        random.nextBytes(bytes);
        return bytes;
    }
}
