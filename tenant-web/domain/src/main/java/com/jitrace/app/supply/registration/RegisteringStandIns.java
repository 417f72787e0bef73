package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.recording.Commissioning;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.PartRecord;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.specification.Characteristic;
import com.jitrace.app.supply.specification.Measured;
import com.jitrace.chain.entry.Ranges;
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
public class RegisteringStandIns {
    /** What the maker says of an item; a missing text is "". */
    public record MakersData(String serial, String lot, String certificate, Measured measured) {}

    private final UnitOfWork unitOfWork;
    private final Assignments assignments;
    private final WritingRecords writing;
    private final PartRepository partRepository;

    @Inject
    RegisteringStandIns(
            UnitOfWork unitOfWork, Assignments assignments, WritingRecords writing, PartRepository partRepository) {
        this.unitOfWork = unitOfWork;
        this.assignments = assignments;
        this.writing = writing;
        this.partRepository = partRepository;
    }

    /**
     * Repeatable. Returns the rows of the outbox; none if the supplier may not register these parts.
     *
     * @param items one for each item of the batch
     */
    public List<Long> register(IssuedBatch batch, List<MakersData> items, PlaceInput where) {
        SignedIn who = unitOfWork.user();
        Optional<Assignment> assignment = assignments.find(who.organisation(), batch.brand(), batch.productId());
        List<PartRecord> records =
                assignment.map(found -> records(found, batch.ref(), items)).orElse(List.of());
        for (int from = 0; from < records.size(); from += Commissioning.ENTRIES_MAX) {
            List<PartRecord> some = records.subList(from, Math.min(records.size(), from + Commissioning.ENTRIES_MAX));
            unitOfWork.inTransaction(() -> {
                writing.alone();
                return writing.registered(some).isEmpty()
                        && writing.write(who, assignment.orElseThrow(), some, Optional.of(where))
                                .isPresent();
            });
        }
        return unitOfWork.inTransaction(() -> partRepository.submissions(batch.ref()));
    }

    /** Equal neighbours share a record. It has only the values for which the customer's specification asks. */
    private static List<PartRecord> records(Assignment assignment, String ref, List<MakersData> items) {
        Set<String> asked = assignment.specification().specification().characteristics().stream()
                .map(Characteristic::name)
                .collect(Collectors.toSet());
        List<PartRecord> records = new ArrayList<>();
        int first = 0;
        for (int last = 0; last < items.size(); last++) {
            MakersData data = items.get(last);
            if (last + 1 == items.size() || !data.equals(items.get(last + 1))) {
                Map<String, Measured.Value> values =
                        new HashMap<>(data.measured().values());
                values.keySet().retainAll(asked);
                records.add(new PartRecord(
                        ref + "/" + Ranges.of(first, last),
                        assignment.product(),
                        assignment.specification().hash(),
                        data.serial(),
                        data.lot(),
                        data.certificate(),
                        new Measured(values)));
                first = last + 1;
            }
        }
        return records;
    }
}
