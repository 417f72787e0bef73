package com.jitrace.app.goods.transport;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The documents by which waypoints are committed (docs/spec/documents.md), in the caller's transaction on the brand's database. */
@Dependent
class WaypointAnchorRepository {
    record OpenNote(String hash, long outboxId) {}

    /** A list is filled up to a multiple of this, so that a dossier does not tell how many transports the brand has. */
    private static final int LIST_STEP_HASHES = 32;

    private record StoredLeg(int lastNumber, String hash, String head, String note, long leafIndex) {}

    private record NewLeg(TransportEntity of, String hash, CanonicalJson head) {}

    private final Session session;
    private final WaypointRepository waypointRepository;
    private final TransportedGoodsRepository transportedGoodsRepository;

    @Inject
    WaypointAnchorRepository(
            Session session,
            WaypointRepository waypointRepository,
            TransportedGoodsRepository transportedGoodsRepository) {
        this.transportedGoodsRepository = transportedGoodsRepository;
        this.session = session;
        this.waypointRepository = waypointRepository;
    }

    /** Puts the new points of each transport into a leg, and the legs' hashes into one list that is then due for the chain. */
    void seal(List<TransportEntity> unsealed, Supplier<String> salts, long now) {
        List<NewLeg> legs =
                unsealed.stream().map(one -> nextLeg(one, salts.get())).toList();
        if (legs.isEmpty()) {
            return;
        }
        CanonicalJson list = CanonicalJson.EMPTY
                .with("t", "legs")
                .with(
                        "legs",
                        Stream.concat(
                                        legs.stream().map(NewLeg::hash),
                                        Stream.generate(() -> salts.get() + salts.get())
                                                .limit(Math.floorMod(-legs.size(), LIST_STEP_HASHES)))
                                .sorted()
                                .toList());
        String note = Hash.over(list.canonical()).hex();
        Sql.of("INSERT INTO transport_note (hash, content, due_at) VALUES (?)", List.of(note, list.toString(), now))
                .execute(session);
        Sql.insert(
                session,
                "INSERT INTO transport_leg (transport_id, last_number, hash, head, note, created_at)",
                legs.stream()
                        .map(leg -> List.of(
                                leg.of().getId(),
                                leg.of().getPoints(),
                                leg.hash(),
                                leg.head().toString(),
                                note,
                                now))
                        .toList(),
                "");
        legs.forEach(leg -> leg.of().seal(leg.hash()));
    }

    private NewLeg nextLeg(TransportEntity locked, String salt) {
        Transport transport = locked.snapshot();
        CanonicalJson common = CanonicalJson.EMPTY
                .with("t", "leg")
                .with("salt", salt)
                .with("transport", transport.id())
                .with("forwarder", transport.forwarderName())
                .with("trackingNumber", transport.trackingNumber());
        CanonicalJson head = locked.getLastLeg()
                .map(previous -> common.with("previous", previous))
                .orElseGet(() -> common.with(
                        "entries",
                        new Json.Array(transportedGoodsRepository.items(transport.id()).stream()
                                .map(TransportItems::leafIndex)
                                .distinct()
                                .sorted()
                                .<Json>map(Json.Whole::new)
                                .toList())));
        return new NewLeg(
                locked,
                Hash.over(document(head, transport.id(), locked.getSealed(), transport.points()))
                        .hex(),
                head);
    }

    private byte[] document(CanonicalJson head, String transport, int after, int last) {
        return head.with(
                        "points",
                        new Json.Array(waypointRepository.numbered(transport, after, last).stream()
                                .<Json>map(Waypoint::json)
                                .toList()))
                .canonical();
    }

    /** How many of its points a certified note commits to. */
    int certifiedPoints(String transport) {
        return (int) Sql.of(
                        "SELECT MAX(l.last_number) FROM transport_leg l JOIN transport_note n ON n.hash = l.note WHERE l.transport_id = ? AND n.leaf_index > 0",
                        transport)
                .number(session);
    }

    /** Legs are written from the stored points, so a point that was changed here no longer fits its hash. Each leg names the one before, so two notes suffice. */
    WaypointProofCollector.WayProof proof(String transport) {
        List<StoredLeg> legs = Sql.of(
                        "SELECT l.*, n.leaf_index FROM transport_leg l JOIN transport_note n ON n.hash = l.note WHERE l.transport_id = ? AND l.last_number <= ? ORDER BY l.last_number",
                        transport,
                        certifiedPoints(transport))
                .list(session, StoredLeg.class);
        Set<Long> leaves = new HashSet<>();
        Map<String, byte[]> documents = new HashMap<>();
        int after = 0;
        for (StoredLeg leg : legs) {
            documents.put(
                    leg.hash(),
                    document(
                            CanonicalJson.parse(leg.head().getBytes(StandardCharsets.UTF_8)),
                            transport,
                            after,
                            leg.lastNumber()));
            after = leg.lastNumber();
            if (leg.leafIndex() > 0 && (leaves.isEmpty() || leg.equals(legs.getLast()))) {
                leaves.add(leg.leafIndex());
                documents.put(
                        leg.note(),
                        Sql.of("SELECT content FROM transport_note WHERE hash = ?", leg.note())
                                .texts(session)
                                .getFirst()
                                .getBytes(StandardCharsets.UTF_8));
            }
        }
        return new WaypointProofCollector.WayProof(leaves, documents);
    }

    List<OpenNote> lockDueNotes(long now, int rowsMax) {
        return Sql.of(
                        "SELECT hash, outbox_id FROM transport_note WHERE leaf_index = 0 AND due_at <= ? LIMIT ? FOR UPDATE",
                        now,
                        rowsMax)
                .list(session, OpenNote.class);
    }

    void markSent(OpenNote note, long outboxId) {
        Sql.of("UPDATE transport_note SET outbox_id = ? WHERE hash = ?", outboxId, note.hash())
                .execute(session);
    }

    void sendAgainAt(OpenNote note, long dueAt) {
        Sql.of("UPDATE transport_note SET outbox_id = 0, due_at = ? WHERE hash = ?", dueAt, note.hash())
                .execute(session);
    }

    void markCertified(OpenNote note, long leafIndex) {
        Sql.of("UPDATE transport_note SET leaf_index = ? WHERE hash = ?", leafIndex, note.hash())
                .execute(session);
    }
}
