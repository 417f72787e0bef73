package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.expected.ItemLists;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.supply.part.PartRecordEntry;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Ship;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores the records and repeated deliveries of a sheet's parts, in the manufacturer's open database. */
@Dependent
class SheetPartRepository {
    private final SheetRecordQueries stored;
    private final PartRecordWriter partRecordWriter;
    private final Outbox outbox;

    @Inject
    SheetPartRepository(SheetRecordQueries stored, PartRecordWriter partRecordWriter, Outbox outbox) {
        this.stored = stored;
        this.partRecordWriter = partRecordWriter;
        this.outbox = outbox;
    }

    /** Whether any part that the plan adds has been stored since it was made. */
    boolean hasAny(SheetPlan plan) {
        Map<SheetRow.Key, PartRecordEntry> known = stored.known(plan.target(), plan.added());
        return plan.added().stream().map(SheetRow::key).anyMatch(known::containsKey);
    }

    /** @param issue the submission of the batch, without which the records do not count */
    void add(SheetPlan plan, String ref, long issue) {
        List<PartRecordWriter.Draft> drafts = new ArrayList<>();
        int first = 0;
        for (SheetRow row : plan.added()) {
            drafts.add(partRecordWriter.entered(
                    row.record().about(ref, first, first + row.pieces() - 1),
                    plan.target().specification(),
                    plan.target().supplier(),
                    plan.enteredBy()));
            first += row.pieces();
        }
        partRecordWriter.keep(drafts, issue);
    }

    /** Puts parts that were sent back on their way to the gate again; their supplier has recorded no receipt. Returns the submissions. */
    List<Long> deliverAgain(SignedIn who, String brandParty, List<PartRecordEntry> sentBack) {
        return ItemLists.portions(ItemLists.joined(sentBack.stream().flatMap(one -> stored.sentBack(one).stream())))
                .stream()
                .map(some -> outbox.add(
                        who.organisation(),
                        brandParty,
                        Act.SHIP.written(),
                        who,
                        List.of(new Ship(new Goods.Loose(some), brandParty, Optional.of(brandParty), Details.none()))))
                .toList();
    }
}
