package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.routing.EntryPosition;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.DisputeStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerKeyRecoveryNoticeStatement;
import com.jitrace.chain.entry.OwnerRecoveryStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.entry.OwnershipStatement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes entries about an item's owner. A claim counts as a sale if no shop recorded one, until it is voided. */
final class OwnershipProjector {
    private final ReadModelQueries readModelQueries;
    private final StatementProjector journal;

    OwnershipProjector(ReadModelQueries readModelQueries, StatementProjector journal) {
        this.readModelQueries = readModelQueries;
        this.journal = journal;
    }

    void write(OwnershipStatement ownership) {
        ItemReference item = ownership.item();
        journal.items(
                new StatementProjector.Step(
                        ownership.type(), PartyId.NONE, PartyId.NONE, "", key(ownership), EventDetails.none()),
                "",
                new BatchRef(item.batch()),
                List.of(new IndexSpan(item.index(), item.index())),
                state -> after(ownership, state));
    }

    private static String key(OwnershipStatement ownership) {
        return switch (ownership) {
            case OwnerClaimStatement claim -> claim.k();
            case OwnerTransferStatement transfer -> transfer.k();
            case OwnerKeyRecoveryNoticeStatement notice -> notice.k();
            case OwnerRecoveryStatement recovery -> recovery.k();
            case OwnerSignedStatement word -> "";
            case DisputeStatement step -> "";
        };
    }

    private ItemState after(OwnershipStatement ownership, ItemState state) {
        if (ownership instanceof DisputeStatement step && step.kind() == DisputeStatement.Kind.VOID) {
            return state.withStatus(ItemState.RELEASED)
                    .withRegion("")
                    .withCustodian(custodianOnChain(ownership.item()).orElse(state.custodian()));
        }
        return ownership instanceof OwnerClaimStatement && !state.status().equals(ItemState.SOLD)
                ? bought(state, ownership.item())
                : state;
    }

    /** The chain keeps a sold item with the author of its sale, or with its last sender, where the read model has its seller. */
    private Optional<PartyId> custodianOnChain(ItemReference item) {
        return readModelQueries.journey(new BatchRef(item.batch()), item.index()).reversed().stream()
                .filter(step -> !step.prior().status().equals(ItemState.SOLD))
                .flatMap(step -> switch (step.act()) {
                    case "sell" -> Stream.of(step.author());
                    case "claim" -> Stream.of(step.prior().custodian());
                    default -> Stream.<PartyId>empty();
                })
                .findFirst();
    }

    /** A dealer that records no receipts has sold the item all the same. A partner keeps the sender, to which the chain sends later entries. */
    private ItemState bought(ItemState state, ItemReference item) {
        PartyId seller = journal.book().isOwnBatch(new BatchRef(item.batch()))
                ? state.custody().holder()
                : state.custodian();
        EntryPosition line = journal.line();
        String region =
                line.place() > 0 && line.batch().statements().get(line.place() - 1) instanceof ObserveStatement purchase
                        ? purchase.details().place().map(EventPlace::region).orElse("")
                        : "";
        return state.withStatus(ItemState.SOLD)
                .withCustodian(seller)
                .withRegion(region)
                .withAddressee(PartyId.NONE)
                .withUnit("");
    }
}
