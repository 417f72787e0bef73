package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Registers a part or a lot of parts: commissions it on the chain under its code, with the commitment of its record. A part that deviates from the
 * specification is recorded only on request; the manufacturer's receiving gate then decides about it.
 */
@ApplicationScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER})
public class PartRegistrationService {
    /**
     * What was made.
     *
     * @param code of the piece, or of the first piece of a lot
     * @param pieces number of pieces, in the order of the list of codes; more than one for a lot only
     * @param serial the maker's number of the piece or lot
     * @param lot the maker's number of the lot, or ""
     * @param heat that the lot was made from, or ""
     * @param days of the lot as they were typed, by the fields of a {@link LotForm}
     * @param certificate SHA-256 of the certificate of conformity, or ""
     */
    public record Made(
            String code,
            int pieces,
            String serial,
            String lot,
            String heat,
            Map<String, String> days,
            String certificate,
            MeasuredValues measured) {
        /** Without a heat and without days. */
        public Made(String code, int pieces, String serial, String lot, String certificate, MeasuredValues measured) {
            this(code, pieces, serial, lot, "", Map.of(), certificate, measured);
        }
    }

    public sealed interface Outcome permits Registered, NotRegistered {}

    /**
     * On its way to the chain.
     *
     * @param subject the item's name, or the items of the lot
     * @param commitment of the record, as the chain will have it
     */
    public record Registered(long submission, String subject, String commitment, List<FieldFault> deviations)
            implements Outcome {}

    /** Nothing was written. */
    public record NotRegistered(List<FieldFault> faults) implements Outcome {}

    private final Databases databases;
    private final PartCommissioner partCommissioner;
    private final PartAssignmentChecker partAssignmentChecker;
    private final PartRecordWriter partRecordWriter;
    private final SupplierLotDayRecorder supplierLotDayRecorder;
    private final CurrentUser user;
    private final PartRecordCopyRepository partRecordCopyRepository;

    @Inject
    PartRegistrationService(
            Databases databases,
            PartCommissioner partCommissioner,
            PartAssignmentChecker partAssignmentChecker,
            PartRecordWriter partRecordWriter,
            SupplierLotDayRecorder supplierLotDayRecorder,
            CurrentUser user,
            PartRecordCopyRepository partRecordCopyRepository) {
        this.databases = databases;
        this.partCommissioner = partCommissioner;
        this.partAssignmentChecker = partAssignmentChecker;
        this.partRecordWriter = partRecordWriter;
        this.supplierLotDayRecorder = supplierLotDayRecorder;
        this.user = user;
        this.partRecordCopyRepository = partRecordCopyRepository;
    }

    /**
     * Registers a part or a lot.
     *
     * @param withDeviations whether to record it although it deviates from the specification
     */
    public Outcome register(Made made, Optional<PlaceInput> where, boolean withDeviations) {
        SignedInUser who = user.required();
        Optional<Code> code = Optional.ofNullable(
                partCommissioner.read(who.organisation(), List.of(made.code())).get(made.code()));
        if (code.isEmpty()) {
            return refused(made.code(), PartRecordFaultCode.CODE_MISTYPED);
        }
        IssuedItem item =
                partCommissioner.locate(who.organisation(), List.of(code.get())).get(code.get());
        Optional<PartRegistrationContext> assignment = item == null
                ? Optional.empty()
                : partAssignmentChecker
                        .find(who.organisation(), item.brand(), item.productId())
                        .filter(found -> found.mayUse(item.ref()));
        if (item == null || assignment.isEmpty()) {
            return refused(code.get().value(), PartRecordFaultCode.CODE_UNKNOWN);
        }
        int most = assignment.get().number().tracing() == TracingMode.LOT ? item.batchCount() - item.index() : 1;
        if (made.pieces() < 1 || made.pieces() > most) {
            return refused(String.valueOf(made.pieces()), PartRecordFaultCode.PIECES);
        }
        String subject =
                item.ref() + "/" + item.index() + (made.pieces() == 1 ? "" : "-" + (item.index() + made.pieces() - 1));
        PartRecordCheck.Result result = new PartRecordCheck(assignment.get(), 0).check(subject, typed(made));
        boolean refuse =
                result.faults().stream().anyMatch(fault -> !PartRecordFaultCode.isDeviation(fault) || !withDeviations);
        return refuse ? new NotRegistered(result.faults()) : write(who, assignment.get(), result, made, where);
    }

    private Outcome write(
            SignedInUser who,
            PartRegistrationContext assignment,
            PartRecordCheck.Result result,
            Made made,
            Optional<PlaceInput> where) {
        PartMeasurementRecord record = result.record().orElseThrow();
        List<FieldFault> faults = databases.inTransaction(who.organisation(), () -> refusal(assignment, record, where));
        if (faults.isEmpty()) {
            faults = storeDays(who, assignment, record, made);
        }
        if (!faults.isEmpty()) {
            return new NotRegistered(faults);
        }
        return databases.inTransaction(who.organisation(), () -> {
            partRecordWriter.alone();
            if (!partRecordWriter.registered(List.of(record)).isEmpty()) {
                return refused(record.subject(), PartRecordFaultCode.REGISTERED_ALREADY);
            }
            Optional<PartRecordWriter.Written> written =
                    partRecordWriter.write(who, assignment, List.of(record), where);
            return written.isEmpty()
                    ? refused(record.subject(), PartRecordFaultCode.CODE_UNKNOWN)
                    : new Registered(
                            written.get().row(),
                            record.subject(),
                            written.get().commitments().get(0),
                            result.faults());
        });
    }

    /** Why the record would not be written. It is asked first, so that a refused request changes no lot. */
    private List<FieldFault> refusal(
            PartRegistrationContext assignment, PartMeasurementRecord record, Optional<PlaceInput> where) {
        if (!partRecordWriter.registered(List.of(record)).isEmpty()) {
            return refused(record.subject(), PartRecordFaultCode.REGISTERED_ALREADY)
                    .faults();
        }
        return partCommissioner.uncovered(assignment.role(), where).stream()
                .map(uncovered -> PartRecordFaultCode.REGION.fault(0, "", uncovered.region(), uncovered.allowedCodes()))
                .toList();
    }

    /** They go first, so that no part is ever recorded without its expiry. Returns why they cannot be stored. */
    private List<FieldFault> storeDays(
            SignedInUser who, PartRegistrationContext assignment, PartMeasurementRecord record, Made made) {
        List<FieldFault> faults = new ArrayList<>();
        LotDates days = new LotForm("", "", made.days()).over(LotDates.NONE, faults::add);
        if (!faults.isEmpty() || days.equals(LotDates.NONE)) {
            return faults;
        } else if (record.lot().isEmpty()) {
            return List.of(FieldFault.of(PartSheetColumns.LOT, "part.days-need-lot"));
        }
        PartyId maker =
                databases.inTransaction(who.organisation(), () -> partRecordWriter.maker(assignment, record.ref()));
        List<SupplierLotDayPlan.Statement> stated =
                List.of(new SupplierLotDayPlan.Statement(0, maker, record.lot(), days));
        return databases.inTransaction(assignment.manufacturer(), () -> {
            SupplierLotDayPlan plan =
                    supplierLotDayRecorder.plan(assignment.product(), assignment.own(), stated, faults::add);
            supplierLotDayRecorder.store(plan, stated);
            return faults;
        });
    }

    private static PartRecordCheck.Typed typed(Made made) {
        Map<String, MeasuredText> cells = new LinkedHashMap<>();
        made.measured().values().forEach((name, value) -> cells.put(name, MeasuredText.of(value.text(), value.unit())));
        return new PartRecordCheck.Typed(
                made.serial().strip(),
                made.lot().strip(),
                made.heat().strip(),
                made.certificate().strip(),
                cells);
    }

    private static NotRegistered refused(String value, PartRecordFaultCode kind) {
        return new NotRegistered(List.of(kind.fault(0, "", value, "")));
    }

    /** The index of the first of these parts of which this organisation has no record. */
    public OptionalInt firstUnregistered(GoodsSelection.Range parts) {
        List<ItemNumberRange> known = databases.inTransaction(
                user.required().organisation(),
                () -> partRecordCopyRepository.registered(
                        new ItemNumberRange(parts.ref(), parts.first(), parts.last())));
        BitSet registered = new BitSet();
        known.forEach(span -> registered.set(span.first(), span.last() + 1));
        int missing = registered.nextClearBit(Math.max(0, parts.first()));
        return missing <= parts.last() ? OptionalInt.of(missing) : OptionalInt.empty();
    }
}
