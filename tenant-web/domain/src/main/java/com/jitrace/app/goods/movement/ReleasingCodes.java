package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.chain.entry.Limits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Releases a range of a batch of any length. An entry can name a limited number of items, so a long range becomes several entries. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ReleasingCodes {
    private final MovingItems moving;

    @Inject
    ReleasingCodes(MovingItems moving) {
        this.moving = moving;
    }

    /** Releases items first…last (both included). Records nothing when there is an obstacle for one of them. */
    public Recorded release(String ref, int first, int last, Optional<PlaceInput> where) {
        List<Selection> parts = new ArrayList<>();
        int from = first;
        do {
            int to = (int) Math.min(last, (long) from + Limits.ENTRY_ITEMS_MAX - 1);
            parts.add(new Selection.Range(ref, from, to));
            from = to + 1;
        } while (from <= last);
        if (parts.size() > 1) {
            for (Selection part : parts) {
                List<Refusal> refusals = moving.hindersRelease(part, where);
                if (!refusals.isEmpty()) {
                    return new Recorded.NotRecorded(refusals);
                }
            }
        }
        List<Long> rows = new ArrayList<>();
        int items = 0;
        for (Selection one : parts) {
            Recorded part = moving.release(one, where);
            if (!(part instanceof Recorded.Waiting waiting)) {
                return part;
            }
            rows.addAll(waiting.outboxIds());
            items += waiting.items();
        }
        return new Recorded.Waiting(rows, items);
    }
}
