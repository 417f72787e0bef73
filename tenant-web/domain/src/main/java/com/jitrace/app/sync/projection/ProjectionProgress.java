package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.routing.EntryRecipientRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Knows up to which block a read model is complete. Its cursor stays at the last block that concerned it, however many have come since. */
@ApplicationScoped
public class ProjectionProgress {
    /** @param time of the block, in milliseconds since 1970 */
    public record Block(long height, long time) {}

    /**
     * @param routed the newest block whose audience is known
     * @param dueHeight of the last block that concerns the organisation
     */
    public record Progress(Block routed, long dueHeight) {
        /** The block as of which the read model with this cursor is complete; read the cursor after this value. */
        public Block completeAt(ReadModelCursor cursor) {
            return cursor.height() >= dueHeight && routed.height() > cursor.height()
                    ? routed
                    : new Block(cursor.height(), cursor.blockTime());
        }
    }

    private final Databases databases;
    private final EntryRecipientRepository entryRecipientRepository;
    private final Map<OrganisationId, Long> dueHeights = new ConcurrentHashMap<>();
    private volatile Block routed = new Block(0, 0);

    @Inject
    ProjectionProgress(Databases databases, EntryRecipientRepository entryRecipientRepository) {
        this.databases = databases;
        this.entryRecipientRepository = entryRecipientRepository;
    }

    void routed(long height, long time, Map<OrganisationId, EntryRecipientRepository.Share> concerned) {
        concerned.forEach((organisation, share) -> dueHeights.merge(organisation, share.height(), Math::max));
        routed = new Block(height, time);
    }

    /** Call it outside transactions. */
    public Progress of(OrganisationId organisation) {
        // first, because the heights are then at least as new
        Block newest = routed;
        Long known = dueHeights.get(organisation);
        return new Progress(
                newest,
                known != null ? known : dueHeights.merge(organisation, storedDueHeight(organisation), Math::max));
    }

    private long storedDueHeight(OrganisationId organisation) {
        return databases.inControlTransaction(() -> {
            return entryRecipientRepository.lastHeight(entryRecipientRepository.parties(organisation));
        });
    }
}
