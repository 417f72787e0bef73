package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.media.MediaFileCopier;
import com.jitrace.app.goods.unit.ShippedContents;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.supply.attachment.RecordCertificateWriter;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.outbox.PreSubmitDataTransfer;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Copies the records of shipped parts before the shipment can reach the chain. The manufacturer gets every record with the openings of its sealed
 * values and the file of its certificate. Another addressee gets a copy whose confidential values stay sealed.
 */
@ApplicationScoped
public class ShippedPartRecordCopier implements PreSubmitDataTransfer {
    /** Most records that are copied in one transaction. */
    private static final int RECORDS_MAX = 500;

    private static final Logger LOG = Logger.getLogger(ShippedPartRecordCopier.class.getName());

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final MediaFileCopier mediaFileCopier;
    private final PartRepository partRepository;
    private final PartRecordCopyRepository partRecordCopyRepository;
    private final RecordCertificateWriter recordCertificateWriter;
    private final OutboxRepository outboxRepository;
    private final UnitRepository unitRepository;

    @Inject
    ShippedPartRecordCopier(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            MediaFileCopier mediaFileCopier,
            PartRepository partRepository,
            PartRecordCopyRepository partRecordCopyRepository,
            RecordCertificateWriter recordCertificateWriter,
            OutboxRepository outboxRepository,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.mediaFileCopier = mediaFileCopier;
        this.partRepository = partRepository;
        this.partRecordCopyRepository = partRecordCopyRepository;
        this.recordCertificateWriter = recordCertificateWriter;
        this.outboxRepository = outboxRepository;
        this.unitRepository = unitRepository;
    }

    @Override
    public boolean concerns(Statement statement) {
        return statement instanceof ShipStatement;
    }

    @Override
    public void deliver(OrganisationId from, OrganisationId tenant, List<Statement> statements) {
        if (databases.readOnly(from, partRepository::refsWithRecords).isEmpty()) {
            return;
        }
        for (Statement statement : statements) {
            if (statement instanceof ShipStatement ship) {
                deliver(from, tenant, ship);
            }
        }
    }

    private void deliver(OrganisationId from, OrganisationId tenant, ShipStatement ship) {
        List<ItemNumberRange> spans = databases.inTransaction(from, () -> spans(ship.goods()));
        List<String> commitments = databases.inTransaction(
                from,
                () -> spans.stream()
                        .flatMap(span -> partRecordCopyRepository.commitments(span).stream())
                        .distinct()
                        .toList());
        List<OrganisationId> others =
                organisationDirectory.partyById(new PartyId(ship.to())).map(Party::organisation).stream()
                        .filter(to -> !to.equals(from) && !to.equals(tenant))
                        .toList();
        IntStream.iterate(0, at -> at < commitments.size(), at -> at + RECORDS_MAX)
                .forEach(at -> {
                    List<String> some = commitments.subList(at, Math.min(commitments.size(), at + RECORDS_MAX));
                    List<PartRecordCopyRepository.Copy> copies =
                            databases.inTransaction(from, () -> partRecordCopyRepository.copies(some));
                    if (!tenant.equals(from)) {
                        // the files first, so that a visible record always has its certificate
                        certificates(copies).forEach(hash -> share(from, tenant, hash));
                        databases.inTransaction(tenant, () -> {
                            recordCertificateWriter.add(copies.stream()
                                    .map(PartRecordCopyRepository.Copy::record)
                                    .toList());
                            return partRecordCopyRepository.keep(copies, true);
                        });
                    }
                    others.forEach(other ->
                            databases.inTransaction(other, () -> partRecordCopyRepository.keep(copies, false)));
                });
    }

    private static Set<String> certificates(List<PartRecordCopyRepository.Copy> copies) {
        return copies.stream()
                .map(copy -> copy.record().certificate())
                .filter(hash -> !hash.isEmpty())
                .collect(Collectors.toSet());
    }

    private void share(OrganisationId from, OrganisationId to, String hash) {
        if (mediaFileCopier.share(from, to, hash) == MediaFileCopier.Shared.NO_SPACE) {
            LOG.log(
                    Level.WARNING,
                    "certificate {0} exceeds the file quota of organisation {1}, which receives only its hash",
                    new Object[] {hash, to});
        }
    }

    private List<ItemNumberRange> spans(EventGoods goods) {
        ShippedContents contents = goods instanceof EventGoods.OfUnit unit
                ? ShippedContents.of(outboxRepository, unitRepository, List.of(unit.unit()))
                : new ShippedContents(List.of(), ((EventGoods.Loose) goods).items());
        List<ItemNumberRange> spans = new ArrayList<>();
        unitRepository
                .directlyInAny(contents.units())
                .forEach(row -> spans.add(new ItemNumberRange(
                        row.ref(), row.run().first(), row.run().last())));
        for (BatchItems items : contents.furtherItems()) {
            items.ranges()
                    .ranges()
                    .forEach(range ->
                            spans.add(new ItemNumberRange(new BatchRef(items.batch()), range.first(), range.last())));
        }
        return spans;
    }
}
