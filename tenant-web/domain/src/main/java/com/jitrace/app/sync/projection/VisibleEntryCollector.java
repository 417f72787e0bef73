package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.routing.EntryPosition;
import com.jitrace.chain.entry.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects what an organisation may see of one entry while the entry is projected. */
final class VisibleEntryCollector {
    private final List<String> ranges = new ArrayList<>();
    private boolean concerned;
    private String subject = "";
    private PartyId to = PartyId.NONE;
    private long items;

    /** Notes that the entry concerns the organisation. */
    void concerned() {
        concerned = true;
    }

    /** Names what the entry is about, which alone does not make it concern the organisation. */
    void about(String id) {
        subject = id;
    }

    void addressedTo(PartyId party) {
        to = party;
    }

    void items(BatchRef ref, ItemStateRun run) {
        concerned = true;
        items += run.count();
        if (ranges.size() < EntryCertifiedEvent.RANGES_MAX) {
            ranges.add(ref + "/" + run.first() + (run.first() == run.last() ? "" : "-" + run.last()));
        }
    }

    /** Empty for the entries of strangers. */
    Optional<EntryCertifiedEvent> event(Statement statement, EntryPosition line, ChainVisibility slice) {
        return concerned || slice.own().contains(line.author()) || slice.own().contains(to)
                ? Optional.of(new EntryCertifiedEvent(
                        line.entry(),
                        statement.type(),
                        line.height(),
                        line.time(),
                        line.author().value(),
                        to.value(),
                        subject,
                        items,
                        List.copyOf(ranges)))
                : Optional.empty();
    }
}
