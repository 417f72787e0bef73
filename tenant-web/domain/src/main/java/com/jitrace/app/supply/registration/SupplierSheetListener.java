package com.jitrace.app.supply.registration;

import com.google.zxing.Result;
import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Sends the parts of a supplier's sheet to the chain once that has their batch, which may first wait for the brand's own key. */
@ApplicationScoped
class SupplierSheetListener implements DomainEventListener {
    /** A box takes three entries, and a batch may end with shipments of single parts. */
    private static final int RECORDS_MAX = 300;

    private final Databases databases;
    private final SupplierSheetRepository sheets;
    private final Outbox outbox;
    private final PartMakerQueries partMakerQueries;
    private final SupplierSheetBoxes supplierSheetBoxes;

    @Inject
    SupplierSheetListener(
            Databases databases,
            SupplierSheetRepository sheets,
            Outbox outbox,
            PartMakerQueries partMakerQueries,
            SupplierSheetBoxes supplierSheetBoxes) {
        this.supplierSheetBoxes = supplierSheetBoxes;
        this.databases = databases;
        this.sheets = sheets;
        this.outbox = outbox;
        this.partMakerQueries = partMakerQueries;
    }

    @Override
    public String name() {
        return "supplier-sheets";
    }

    @Override
    public Set<String> types() {
        return Set.of("entry.issue");
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        EntryCertifiedEvent issue = event.as(EntryCertifiedEvent.class);
        return databases.inTransaction(brand, () -> {
            if (sheets.beginRegistration(new BatchRef(issue.subject()))) {
                List<StoredPartRecord> records = partMakerQueries.records(new BatchRef(issue.subject()));
                List<StoredPartRecord> boxes = supplierSheetBoxes.among(records);
                supplierSheetBoxes.number(boxes);
                Set<StoredPartRecord> boxed = Set.copyOf(boxes);
                for (int from = 0; from < records.size(); from += RECORDS_MAX) {
                    List<StoredPartRecord> some = records.subList(from, Math.min(records.size(), from + RECORDS_MAX));
                    long submission = outbox.addAgain(
                            brand, new PartyId(issue.author()), entries(new PartyId(issue.author()), some, boxed));
                    some.forEach(one -> one.sentWith(submission));
                    sheets.registeredWith(new BatchRef(issue.subject()), submission);
                }
            }
            return Result.DONE;
        });
    }

    private static List<Statement> entries(
            PartyId brandParty, List<StoredPartRecord> records, Set<StoredPartRecord> boxed) {
        List<Statement> entries = new ArrayList<>(PartCommissioner.entries(
                brandParty,
                records.stream()
                        .map(one -> new PartCommissioner.Piece(
                                one.ref(), one.first(), one.last(), one.commitment(), !boxed.contains(one)))
                        .toList(),
                EventDetails.none()));
        records.stream()
                .filter(boxed::contains)
                .forEach(box -> entries.addAll(SupplierSheetBoxes.delivery(box, brandParty)));
        return entries;
    }
}
