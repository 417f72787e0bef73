package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the committed waypoints of some items, as far as the signed-in organisation has sent or received them, or is their brand. */
@ApplicationScoped
public class WaypointProofCollector {
    /** About 25 MB of documents. */
    private static final int POINTS_MAX = 150_000;

    /**
     * @param leaves the log indices of notes
     * @param documents by the hashes that those commit to
     */
    public record WayProof(Set<Long> leaves, Map<String, byte[]> documents) {}

    private final Databases databases;
    private final VisibleTransportQueries visibleTransportQueries;
    private final WaypointAnchorRepository waypointAnchorRepository;

    @Inject
    WaypointProofCollector(
            Databases databases,
            VisibleTransportQueries visibleTransportQueries,
            WaypointAnchorRepository waypointAnchorRepository) {
        this.databases = databases;
        this.visibleTransportQueries = visibleTransportQueries;
        this.waypointAnchorRepository = waypointAnchorRepository;
    }

    /** Empty when there are too many. Call it outside transactions. */
    public Optional<WayProof> of(ItemSet items) {
        List<VisibleTransport> found = visibleTransportQueries.carrying(items, Integer.MAX_VALUE).stream()
                .filter(one -> !one.asForwarder())
                .toList();
        if (found.stream().mapToLong(one -> one.transport().points()).sum() > POINTS_MAX) {
            return Optional.empty();
        }
        WayProof all = new WayProof(new HashSet<>(), new HashMap<>());
        for (VisibleTransport one : found) {
            WayProof proof = databases.readOnly(
                    one.brand(),
                    () -> waypointAnchorRepository.proof(one.transport().id()));
            all.leaves().addAll(proof.leaves());
            all.documents().putAll(proof.documents());
        }
        return Optional.of(all);
    }
}
