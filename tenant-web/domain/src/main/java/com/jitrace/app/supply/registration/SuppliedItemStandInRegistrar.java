package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Registers the stand-ins of supplied items with what their maker has recorded. Deviations are left to the customer's gate. */
@ApplicationScoped
public class SuppliedItemStandInRegistrar {
    /** What the maker says of an item; a missing text is "". */
    public record MakersData(String serial, String lot, String certificate, MeasuredValues measured) {}

    private final UnitOfWork unitOfWork;
    private final PartAssignmentChecker partAssignmentChecker;
    private final PartRecordWriter partRecordWriter;
    private final PartRepository partRepository;

    @Inject
    SuppliedItemStandInRegistrar(
            UnitOfWork unitOfWork,
            PartAssignmentChecker partAssignmentChecker,
            PartRecordWriter partRecordWriter,
            PartRepository partRepository) {
        this.unitOfWork = unitOfWork;
        this.partAssignmentChecker = partAssignmentChecker;
        this.partRecordWriter = partRecordWriter;
        this.partRepository = partRepository;
    }

    /**
     * Repeatable. Returns the rows of the outbox; none if the supplier may not register these parts.
     *
     * @param items one for each item of the batch
     */
    public List<Long> register(IssuedBatch batch, List<MakersData> items, PlaceInput where) {
        SignedInUser who = unitOfWork.user();
        Optional<PartRegistrationContext> assignment =
                partAssignmentChecker.find(who.organisation(), batch.brand(), batch.productId());
        List<PartMeasurementRecord> records =
                assignment.map(found -> records(found, batch.ref(), items)).orElse(List.of());
        for (int from = 0; from < records.size(); from += PartCommissioner.ENTRIES_MAX) {
            List<PartMeasurementRecord> some =
                    records.subList(from, Math.min(records.size(), from + PartCommissioner.ENTRIES_MAX));
            unitOfWork.inTransaction(() -> {
                partRecordWriter.alone();
                return partRecordWriter.registered(some).isEmpty()
                        && partRecordWriter
                                .write(who, assignment.orElseThrow(), some, Optional.of(where))
                                .isPresent();
            });
        }
        return unitOfWork.inTransaction(() -> partRepository.submissions(batch.ref()));
    }

    /** Equal neighbours share a record. It has only the values for which the customer's specification asks. */
    private static List<PartMeasurementRecord> records(
            PartRegistrationContext assignment, BatchRef ref, List<MakersData> items) {
        Set<String> asked = assignment.specification().specification().characteristics().stream()
                .map(SpecificationCharacteristic::name)
                .collect(Collectors.toSet());
        List<PartMeasurementRecord> records = new ArrayList<>();
        int first = 0;
        for (int last = 0; last < items.size(); last++) {
            MakersData data = items.get(last);
            if (last + 1 == items.size() || !data.equals(items.get(last + 1))) {
                Map<String, MeasuredValues.Value> values =
                        new HashMap<>(data.measured().values());
                values.keySet().retainAll(asked);
                records.add(new PartMeasurementRecord(
                        ref + "/" + IndexRanges.of(first, last),
                        assignment.product(),
                        assignment.specification().hash(),
                        data.serial(),
                        data.lot(),
                        data.certificate(),
                        new MeasuredValues(values)));
                first = last + 1;
            }
        }
        return records;
    }
}
