package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Movement;
import com.jitrace.chain.entry.Receive;
import com.jitrace.chain.entry.Release;
import com.jitrace.chain.entry.Return;
import com.jitrace.chain.entry.Sell;
import com.jitrace.chain.entry.Ship;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Turns the rows of a file into shipments, receipts, sales, returns or releases; {@link PackingRows} does it for packings. */
@ApplicationScoped
class MovementRows {
    /** Rows that become one entry for each brand: they share place, time and addressee. */
    private record Group(Optional<PlaceInput> where, long at, String other) {}

    private final Recording recording;
    private final Partners partners;
    private final Clock clock;

    @Inject
    MovementRows(Recording recording, Partners partners, Clock clock) {
        this.recording = recording;
        this.partners = partners;
        this.clock = clock;
    }

    ImportingMovements.Outcome write(Session session, MovementImport row, CommittingImport.Work work) {
        Map<Group, List<ImportCheck.Good>> groups = work.rows().stream()
                .collect(Collectors.groupingBy(
                        good -> new Group(good.where(), good.at(), good.other()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        Recording.Entries entries = recording.begin(session, work.items(work.rows()));
        for (Map.Entry<Group, List<ImportCheck.Good>> one : groups.entrySet()) {
            Group group = one.getKey();
            Optional<String> refused = recording.add(
                    session,
                    entries,
                    new Recording.Event(row.act(), group.where(), group.at()),
                    work.shares(one.getValue()),
                    (share, details) -> List.of(movement(row.act(), share.goods(), group.other(), details)));
            if (refused.isPresent()) {
                return new ImportingMovements.NotTaken(refused.get());
            }
        }
        Recorded.Waiting waiting = recording.send(session, work.who(), row.act(), entries);
        row.committed(row.commitKeyToBe(), waiting.outboxIds(), waiting.items(), clock.millis());
        return CommittingImport.receipt(row, false);
    }

    boolean mayShip(CommittingImport.Work work) {
        return work.rows().stream().collect(Collectors.groupingBy(ImportCheck.Good::other)).entrySet().stream()
                .allMatch(to -> work.shares(to.getValue()).stream()
                        .map(BrandShare::party)
                        .distinct()
                        .allMatch(from -> partners.mayShip(from, to.getKey())));
    }

    private static Movement movement(String act, Goods goods, String to, Details details) {
        return switch (act) {
            case "ship" -> new Ship(goods, to, details);
            case "receive" -> new Receive(goods, details);
            case "sell" -> new Sell(goods, details);
            case "return" -> new Return(goods, details);
            case "release" -> new Release(goods, Optional.empty(), details);
            default -> throw new IllegalStateException("an act that no file can have: " + act);
        };
    }
}
