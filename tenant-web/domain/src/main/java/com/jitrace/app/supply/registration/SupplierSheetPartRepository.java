package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores the records and repeated deliveries of a sheet's parts, in the manufacturer's open database. */
@Dependent
class SupplierSheetPartRepository {
    private final SupplierSheetRecordQueries supplierSheetRecordQueries;
    private final PartRecordWriter partRecordWriter;
    private final Outbox outbox;

    @Inject
    SupplierSheetPartRepository(
            SupplierSheetRecordQueries supplierSheetRecordQueries, PartRecordWriter partRecordWriter, Outbox outbox) {
        this.supplierSheetRecordQueries = supplierSheetRecordQueries;
        this.partRecordWriter = partRecordWriter;
        this.outbox = outbox;
    }

    /** Whether any part that the plan adds has been stored since it was made. */
    boolean hasAny(SupplierSheetPlan plan) {
        Map<SupplierSheetRow.Key, StoredPartRecord> known =
                supplierSheetRecordQueries.known(plan.target(), plan.added());
        return plan.added().stream().map(SupplierSheetRow::key).anyMatch(known::containsKey);
    }

    /** @param issue the submission of the batch, without which the records do not count */
    void add(SupplierSheetPlan plan, String ref, long issue) {
        List<PartRecordWriter.Draft> drafts = new ArrayList<>();
        int first = 0;
        for (SupplierSheetRow row : plan.added()) {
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
    List<Long> deliverAgain(SignedInUser who, String brandParty, List<StoredPartRecord> sentBack) {
        return ItemListJoiner.portions(ItemListJoiner.joined(
                        sentBack.stream().flatMap(one -> supplierSheetRecordQueries.sentBack(one).stream())))
                .stream()
                .map(some -> outbox.add(
                        who.organisation(),
                        brandParty,
                        AuthorisableAct.SHIP.written(),
                        who,
                        List.of(new ShipStatement(
                                new EventGoods.Loose(some), brandParty, Optional.of(brandParty), EventDetails.none()))))
                .toList();
    }
}
