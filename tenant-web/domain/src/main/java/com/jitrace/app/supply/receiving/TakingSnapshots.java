package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.PartyKey;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.part.Parts;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.signing.SecretKey;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.hibernate.Session;

/**
 * Creates signed snapshots with which a gate can work offline for a minute: the parts on their way, by the hashes of their codes, with the present
 * decision about each.
 */
@ApplicationScoped
public class TakingSnapshots {
    /** How long a snapshot is valid. */
    public static final long VALID_MILLIS = 60_000;

    /** Most parts in a snapshot; an offline gate cannot decide about others. */
    public static final int ARRIVALS_MAX = 200;

    /**
     * A signed snapshot.
     *
     * @param content canonical JSON, exactly as signed
     * @param key raw Ed25519 public key, 64 hex digits
     * @param signature 128 hex digits
     */
    public record Snapshot(String content, String key, String signature) {}

    private final Databases databases;
    private final CodeLookup decoding;
    private final FactFinding finding;
    private final ReadModel model;
    private final Keyring keyring;

    @Inject
    private CurrentUser user;

    @Inject
    private Catalogue catalogue;

    @Inject
    private Clock clock;

    @Inject
    private RandomGenerator chance;

    @Inject
    TakingSnapshots(Databases databases, CodeLookup decoding, FactFinding finding, ReadModel model, Keyring keyring) {
        this.databases = databases;
        this.decoding = decoding;
        this.finding = finding;
        this.model = model;
        this.keyring = keyring;
    }

    /** A snapshot of the present state; empty when the organisation has no such open gate. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Optional<Snapshot> take(String gate) {
        OwnParties self = finding.self(user.required().organisation());
        return databases.of(
                self.organisation(),
                session -> Optional.ofNullable(session.find(ReceivingGate.class, gate))
                        .filter(found -> !found.isClosed())
                        .map(found -> signed(session, self, content(session, self, found))));
    }

    /** The key that signs this organisation's snapshots, 64 hex digits; "" when it is no brand. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public String key() {
        OwnParties self = finding.self(user.required().organisation());
        return self.brandParty().isEmpty()
                ? ""
                : databases.of(
                        self.organisation(),
                        session -> HexFormat.of().formatHex(key(session, self).publicKey()));
    }

    private PartyKey key(Session session, OwnParties self) {
        return keyring.partyKey(session, self.organisation(), self.brandParty(), self.organisation());
    }

    private Snapshot signed(Session session, OwnParties self, SnapshotBytes.Content content) {
        PartyKey key = key(session, self);
        CanonicalJson json = SnapshotBytes.json(content);
        byte[] signature = SecretKey.ofSeed(keyring.seed(session, self.organisation(), key))
                .sign(SnapshotBytes.signed(json));
        HexFormat hex = HexFormat.of();
        return new Snapshot(json.toString(), hex.formatHex(key.publicKey()), hex.formatHex(signature));
    }

    private SnapshotBytes.Content content(Session session, OwnParties self, ReceivingGate gate) {
        long now = clock.millis();
        String salt = OrganisationId.random(chance).value();
        Expectation expected = new GateParts(session).expectation(gate.id());
        List<SnapshotBytes.Arrival> arrivals = new ArrayList<>();
        Map<String, String> names = new HashMap<>();
        boolean all = true;
        for (ItemRun row :
                model.held(session, List.of(self.brandParty()), ReadModel.Side.INCOMING, 0, ARRIVALS_MAX + 1)) {
            Optional<CertifiedBatch> batch = model.batch(session, row.ref());
            int last = Math.min(row.run().last(), row.run().first() + ARRIVALS_MAX - arrivals.size() - 1);
            all = all && last == row.run().last();
            if (batch.isEmpty()) {
                continue;
            }
            String product = batch.get().productId();
            String name = names.computeIfAbsent(
                    product,
                    id -> catalogue.find(session, id).map(Product::name).orElse(""));
            List<Code> codes = decoding.codes(
                    session, self.organisation(), row.ref(), row.run().first(), last);
            for (int i = 0; i < codes.size(); i++) {
                PartItem item = new PartItem(product, row.ref(), row.run().first() + i);
                GateDecision decision =
                        forOffline(session, gate, item, GateDecision.of(finding.of(session, self, item), expected));
                arrivals.add(new SnapshotBytes.Arrival(
                        SnapshotBytes.codeHash(salt, codes.get(i).value()), name, decision));
            }
        }
        return new SnapshotBytes.Content(gate.id(), now, now + VALID_MILLIS, salt, arrivals, all);
    }

    /** Parts that may have to be measured are not accepted offline, because the device cannot know which part belongs to the sample. */
    private static GateDecision forOffline(Session session, ReceivingGate gate, PartItem item, GateDecision decision) {
        boolean measured = gate.sampling().plan() != Sampling.Plan.NONE
                && new Parts(session)
                        .specification(item.product())
                        .filter(found ->
                                !found.specification().characteristics().isEmpty())
                        .isPresent();
        return measured ? decision.and(List.of(Reason.ACCEPTED_OFFLINE)) : decision;
    }
}
