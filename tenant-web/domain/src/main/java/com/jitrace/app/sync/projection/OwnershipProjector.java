package com.jitrace.app.sync.projection;

import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.routing.EntryPosition;
import com.jitrace.chain.entry.Claim;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Dispute;
import com.jitrace.chain.entry.ItemName;
import com.jitrace.chain.entry.Observe;
import com.jitrace.chain.entry.OwnersWord;
import com.jitrace.chain.entry.Ownership;
import com.jitrace.chain.entry.Place;
import com.jitrace.chain.entry.Recovery;
import com.jitrace.chain.entry.RecoveryNotice;
import com.jitrace.chain.entry.Transfer;
import java.util.List;

/** Writes entries about an item's owner. A claim counts as a sale if no shop recorded one, until it is voided. */
final class OwnershipProjector {
    private final StatementProjector journal;

    OwnershipProjector(StatementProjector journal) {
        this.journal = journal;
    }

    void write(Ownership ownership) {
        ItemName item = ownership.item();
        journal.items(
                new StatementProjector.Step(ownership.type(), "", "", "", key(ownership), Details.none()),
                "",
                item.batch(),
                List.of(new ItemStateRun.Span(item.index(), item.index())),
                state -> after(ownership, state));
    }

    private static String key(Ownership ownership) {
        return switch (ownership) {
            case Claim claim -> claim.k();
            case Transfer transfer -> transfer.k();
            case RecoveryNotice notice -> notice.k();
            case Recovery recovery -> recovery.k();
            case OwnersWord word -> "";
            case Dispute step -> "";
        };
    }

    private ItemState after(Ownership ownership, ItemState state) {
        if (ownership instanceof Dispute step && step.kind() == Dispute.Kind.VOID) {
            return state.withStatus(ItemState.RELEASED).withRegion("");
        }
        return ownership instanceof Claim && !state.status().equals(ItemState.SOLD) ? bought(state) : state;
    }

    private ItemState bought(ItemState state) {
        EntryPosition line = journal.line();
        String region = line.place() > 0 && line.batch().statements().get(line.place() - 1) instanceof Observe purchase
                ? purchase.details().place().map(Place::region).orElse("")
                : "";
        return state.withStatus(ItemState.SOLD)
                .withRegion(region)
                .withAddressee("")
                .withUnit("");
    }
}
