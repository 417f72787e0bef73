package com.jitrace.app.goods.fileimport;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Reports checked steps as the faults, notes and changes of their file.
 *
 * @param partyName gives the name of a party by its id
 */
public record MovementImportOutcomeReporter(ImportFileCheck check, UnaryOperator<String> partyName) {
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    void add(ValidatedSteps steps) {
        steps.refusals().forEach((line, refused) -> check.fault(fault(line, refused)));
        List<MovementStep> good = steps.accepted();
        good.forEach(step -> check.row(step.row(), RowEffect.ADD, () -> describe(step)));
        long untimed = good.stream().filter(step -> step.at().isEmpty()).count();
        if (untimed > 0) {
            check.note(LocalisableMessage.of("table.untimed", untimed));
        }
        good.stream()
                .filter(step -> step.at().isPresent())
                .findFirst()
                .ifPresent(step -> check.note(LocalisableMessage.of(
                        "table.times", shownZone(), check.file().cell(step.row(), MovementColumns.AT), time(step))));
        if (!steps.openedUnits().isEmpty()) {
            check.note(LocalisableMessage.of("table.opened", String.join(", ", steps.openedUnits())));
        }
        check.addFindings(steps.findings());
    }

    /** What the engine has recorded, as the outcome of an import. */
    public static SaveResult outcome(RecordingResult recorded) {
        return switch (recorded) {
            case RecordingResult.Waiting waiting ->
                new SaveResult.Stored(List.of(), waiting.items(), 0, waiting.outboxIds());
            case RecordingResult.NotRecorded not ->
                SaveResult.NotStored.of("", not.refusals().getFirst().code());
        };
    }

    private static ImportRowChange withPlace(ImportRowChange change, Optional<PlaceInput> where) {
        return where.map(place -> change.with(
                        "place",
                        BilingualText.by(language -> Regions.withCity(place.city(), place.region(), language))))
                .orElse(change);
    }

    private FieldFault fault(int line, ValidatedSteps.RefusedStep refused) {
        // "sold already" would send the reader to the records, where that sale is not
        MovementRefusal refusal =
                refused.follows() && refused.refusal().code().equals(MovementRefusalReason.SOLD.code())
                        ? new MovementRefusal("", "capture.unit-twice")
                        : refused.refusal();
        String field = cause(refused);
        String goods = check.file().cell(line, field);
        return FieldFault.worded(
                        field,
                        MovementImportFaultCode.codeOf(refusal.code()),
                        texts -> refusal.blocked()
                                .map(one -> refusal.sentence(
                                        texts,
                                        goods,
                                        1,
                                        one.why().namesParty() ? partyName.apply(one.other()) : one.other()))
                                .orElseGet(() -> refusal.sentence(texts)))
                .inLine(line);
    }

    /** The cell that has to change. */
    private String cause(ValidatedSteps.RefusedStep refused) {
        if (refused.ofTarget()) {
            return MovementColumns.INTO;
        } else if (refused.refusal().region().isPresent()) {
            return check.file().has(MovementColumns.REGION) ? MovementColumns.REGION : MovementColumns.CITY;
        }
        return check.file().has(refused.refusal().subject()) ? refused.refusal().subject() : MovementColumns.CODE;
    }

    private ImportRowChange describe(MovementStep step) {
        GoodsSelection.Found goods = (GoodsSelection.Found) step.goods();
        ImportRowChange change = withPlace(
                        ImportRowChange.of(
                                goods.items().isEmpty()
                                        ? goods.units().getFirst()
                                        : ScannedLabelText.shown(
                                                check.file().cell(step.row(), MovementColumns.CODE), Code::inFives)),
                        step.where())
                .with(MovementColumns.AT, time(step))
                .withAll(Map.of(), step.values());
        return switch (step.action()) {
            case MovementAction.Release release -> ReleaseColumns.describe(change, release);
            case MovementAction.Pack pack -> change.with(MovementColumns.INTO, pack.unit());
            case MovementAction.Ship ship ->
                change.with(MovementColumns.TO, partyName.apply(ship.to().value()))
                        .with(MovementColumns.ORDER, ship.advice().order())
                        .with(MovementColumns.DESPATCH, ship.advice().despatch());
            case MovementAction.PackStep business -> change.with(MovementColumns.STEP, business.name());
            default -> change;
        };
    }

    private String time(MovementStep step) {
        return step.at()
                .map(at -> MINUTE.format(Instant.ofEpochMilli(at).atZone(shownZone())))
                .orElse("");
    }

    private ZoneId shownZone() {
        return MovementImporter.zone(check.options()).orElse(ZoneId.of("UTC"));
    }
}
