package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.attachment.RecordCertificateWriter;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.PartRecordOrigin;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.merkle.SaltedOpening;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Writes records and commissions their parts in one transaction on the author's own database. */
@ApplicationScoped
class PartRecordWriter {
    /**
     * Records on their way to the chain.
     *
     * @param row of the outbox
     * @param commitments of the records, in their order
     */
    record Written(long row, List<String> commitments) {}

    /** A record with its commitment and its maker's party. */
    record Draft(PartMeasurementRecord record, PartMeasurementRecord.Committed committed, PartyId maker) {}

    private final PartCommissioner partCommissioner;
    private final QuotaReservation reserving;
    private final Clock clock;
    private final RandomGenerator random;
    private final MediaFileFinder mediaFileFinder;
    private final PartMakerQueries partMakerQueries;
    private final PartRepository partRepository;
    private final RecordCertificateWriter recordCertificateWriter;
    private final PartRecordCopyRepository partRecordCopyRepository;

    @Inject
    PartRecordWriter(
            PartCommissioner partCommissioner,
            QuotaReservation reserving,
            Clock clock,
            RandomGenerator random,
            MediaFileFinder mediaFileFinder,
            PartMakerQueries partMakerQueries,
            PartRepository partRepository,
            RecordCertificateWriter recordCertificateWriter,
            PartRecordCopyRepository partRecordCopyRepository) {
        this.partCommissioner = partCommissioner;
        this.reserving = reserving;
        this.clock = clock;
        this.random = random;
        this.mediaFileFinder = mediaFileFinder;
        this.partMakerQueries = partMakerQueries;
        this.partRepository = partRepository;
        this.recordCertificateWriter = recordCertificateWriter;
        this.partRecordCopyRepository = partRecordCopyRepository;
    }

    /** Keeps other transactions of this organisation from writing records until this one ends; it must be the transaction's first read. */
    void alone() {
        reserving.alone();
    }

    /** The items among these that have a record already, unless the chain refused it. */
    List<ItemNumberRange> registered(List<PartMeasurementRecord> records) {
        List<ItemNumberRange> known = new ArrayList<>();
        records.stream().map(PartMeasurementRecord::ref).distinct().forEach(ref -> {
            int first = records.stream()
                    .filter(one -> one.ref().equals(ref))
                    .mapToInt(PartMeasurementRecord::first)
                    .min()
                    .orElseThrow();
            int last = records.stream()
                    .filter(one -> one.ref().equals(ref))
                    .mapToInt(PartMeasurementRecord::last)
                    .max()
                    .orElseThrow();
            known.addAll(partRecordCopyRepository.registered(new ItemNumberRange(ref, first, last)));
        });
        return known;
    }

    /** Writes records of items that have none, at most {@link PartCommissioner#ENTRIES_MAX}; empty when the author never had an authorisation. */
    Optional<Written> write(
            SignedInUser who,
            PartRegistrationContext assignment,
            List<PartMeasurementRecord> records,
            Optional<PlaceInput> where) {
        Specification demanded = assignment.specification().specification();
        Map<BatchRef, PartyId> makers = new HashMap<>();
        List<Draft> drafts = new ArrayList<>();
        for (PartMeasurementRecord one : records) {
            PartyId maker = makers.computeIfAbsent(one.ref(), ref -> maker(assignment, ref));
            drafts.add(
                    maker.equals(assignment.party().id())
                            ? new Draft(one, one.commit(demanded, this::salt), maker)
                            : entered(one, demanded, maker, PartRecordOrigin.CUSTOMER));
        }
        List<PartCommissioner.Piece> pieces = drafts.stream()
                .map(one -> new PartCommissioner.Piece(
                        one.record().ref(),
                        one.record().first(),
                        one.record().last(),
                        one.committed().commitment(),
                        !one.maker().equals(assignment.party().id())))
                .toList();
        Optional<Long> row = partCommissioner.commission(who, assignment.role(), pieces, where);
        row.ifPresent(id -> keep(drafts, id, assignment.own()));
        return row.map(id ->
                new Written(id, pieces.stream().map(PartCommissioner.Piece::doc).toList()));
    }

    /** The party that makes the parts of a batch: the author, unless that is the manufacturer and a supplier has drawn the batch. */
    PartyId maker(PartRegistrationContext assignment, BatchRef ref) {
        return (assignment.own() ? partMakerQueries.drawerOf(ref) : Optional.<PartyId>empty())
                .orElse(assignment.party().id());
    }

    /** A record that the manufacturer signs for its supplier. */
    Draft entered(PartMeasurementRecord record, Specification demanded, PartyId supplier, PartRecordOrigin by) {
        return new Draft(record, record.commit(demanded, this::salt, by.fields(supplier)), supplier);
    }

    /**
     * @param row of the outbox; if the chain refuses it, the records do not count
     * @param byManufacturer false for a supplier, whose records reach the manufacturer with their shipment
     */
    void keep(List<Draft> drafts, long row, boolean byManufacturer) {

        drafts.stream()
                .map(one -> one.record().certificate())
                .filter(hash -> !hash.isEmpty())
                .distinct()
                .forEach(hash -> mediaFileFinder.keep(hash));
        List<StoredPartRecord> kept = new ArrayList<>();
        for (Draft one : drafts) {
            kept.add(new StoredPartRecord(one.record(), one.committed(), one.maker(), row, clock.millis()));
            partRepository.keep(kept.getLast(), one.committed().seals());
        }
        if (byManufacturer) {
            recordCertificateWriter.add(kept);
        }
    }

    private byte[] salt() {
        byte[] salt = new byte[SaltedOpening.SALT_BYTES];
        random.nextBytes(salt);
        return salt;
    }
}
