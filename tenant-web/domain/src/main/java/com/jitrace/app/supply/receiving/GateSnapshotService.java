package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.PartyKey;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.gate.ReceivingGateRepository;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.signing.SecretKey;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Creates signed snapshots with which a gate can work offline for a minute: the parts on their way, by the hashes of their codes, with the present
 * decision about each.
 */
@ApplicationScoped
public class GateSnapshotService {
    /** How long a snapshot is valid. */
    public static final long VALID_MILLIS = 60_000;

    /** Most parts in a snapshot that lists them one by one. */
    public static final int ARRIVALS_MAX = 200;

    /** Most parts in a compact snapshot; an offline gate puts all others aside. */
    public static final int COMPACT_ARRIVALS_MAX = 50_000;

    /** The forms of docs/spec/documents.md: version 1 and version 2. */
    public enum Form {
        LISTED,
        COMPACT
    }

    /**
     * A signed snapshot.
     *
     * @param content canonical JSON, exactly as signed
     * @param key raw Ed25519 public key, 64 hex digits
     * @param signature 128 hex digits
     */
    public record Snapshot(String content, String key, String signature) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PartFactCollector partFactCollector;
    private final Keyring keyring;
    private final GateSnapshotCollector gateSnapshotCollector;
    private final ReceivingGateRepository receivingGateRepository;

    @Inject
    GateSnapshotService(
            UnitOfWork unitOfWork,
            Databases databases,
            PartFactCollector partFactCollector,
            Keyring keyring,
            GateSnapshotCollector gateSnapshotCollector,
            ReceivingGateRepository receivingGateRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.partFactCollector = partFactCollector;
        this.keyring = keyring;
        this.gateSnapshotCollector = gateSnapshotCollector;
        this.receivingGateRepository = receivingGateRepository;
    }

    /** A snapshot of the present state; empty when the organisation has no such open gate. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Optional<Snapshot> take(String gate, Form form) {
        OrganisationParties self = partFactCollector.self(unitOfWork.user().organisation());
        return databases.inTransaction(
                self.organisation(),
                () -> receivingGateRepository
                        .find(gate)
                        .filter(found -> !found.isClosed())
                        .map(found -> signed(
                                self,
                                gateSnapshotCollector.of(self, found, form, unitOfWork.now(), unitOfWork.newId()))));
    }

    /** The key that signs this organisation's snapshots, 64 hex digits; "" when it is no brand. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public String key() {
        OrganisationParties self = partFactCollector.self(unitOfWork.user().organisation());
        return self.brandParty().isEmpty()
                ? ""
                : databases.inTransaction(
                        self.organisation(),
                        () -> HexFormat.of().formatHex(key(self).publicKey()));
    }

    private PartyKey key(OrganisationParties self) {
        return keyring.partyKey(self.organisation(), self.brandParty(), self.organisation());
    }

    private Snapshot signed(OrganisationParties self, CanonicalJson json) {
        PartyKey key = key(self);

        byte[] signature =
                SecretKey.ofSeed(keyring.seed(self.organisation(), key)).sign(GateSnapshotEncoder.signed(json));
        HexFormat hex = HexFormat.of();
        return new Snapshot(json.toString(), hex.formatHex(key.publicKey()), hex.formatHex(signature));
    }
}
