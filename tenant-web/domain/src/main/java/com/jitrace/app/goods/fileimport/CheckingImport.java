package com.jitrace.app.goods.fileimport;

import com.jitrace.app.extension.InstalledPacks;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.movement.CheckedSteps;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.step.Step;
import com.jitrace.app.goods.movement.step.TableAct;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.selection.VisibleCodes;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks an uploaded file for the signed-in user: its cells first, then its goods by the rules for movements. */
@ApplicationScoped
class CheckingImport {
    /** @param faults those of cells and those that the rules found, by row */
    record Result(CheckedSteps rows, List<RowFault> faults) {}

    private final UnitOfWork unitOfWork;
    private final VisibleCodes visibleCodes;
    private final AddresseeNames partners;
    private final RecordingMovements movements;
    private final InstalledPacks packs;

    @Inject
    CheckingImport(
            UnitOfWork unitOfWork,
            VisibleCodes visibleCodes,
            AddresseeNames partners,
            RecordingMovements movements,
            InstalledPacks packs) {
        this.unitOfWork = unitOfWork;
        this.visibleCodes = visibleCodes;
        this.partners = partners;
        this.movements = movements;
        this.packs = packs;
    }

    ImportingMovements.DryRun dryRun(MovementImport row) {
        Result result = check(row);
        ImportFile file = row.file();
        List<Step> good = result.rows().accepted();
        List<RowFault> faults = new ArrayList<>(result.faults());
        // a commit would only repeat the earlier answer, also for goods that have come back since
        if (wasRecorded(row)) {
            good.forEach(one -> faults.add(new RowFault(
                    one.row(),
                    "",
                    file.value(file.rows().get(one.row() - 1), ImportFile.Field.CODE),
                    RowFault.Kind.SENT_BEFORE,
                    "")));
            faults.sort(Comparator.comparingInt(RowFault::row));
            good = List.of();
        }
        return new ImportingMovements.DryRun(
                row.id(),
                row.act(),
                row.fileHash(),
                file,
                good.size(),
                faults,
                ImportPreview.of(row.act(), file, good, result.rows(), values(row, file)));
    }

    private boolean wasRecorded(MovementImport row) {
        return unitOfWork.inOwnDatabase(Sql.of(
                        "SELECT COUNT(*) FROM movement_import WHERE commit_key = ?", row.commitKeyToBe())::number)
                > 0;
    }

    Result check(MovementImport row) {
        ImportFile file = row.file();
        ImportCheck.Result read = new ImportCheck(
                        file,
                        row.act(),
                        unitOfWork.now(),
                        issued(),
                        partners.of(unitOfWork.user().organisation()))
                .check(values(row, file));
        CheckedSteps checked = movements.check(read.good());
        List<RowFault> faults = new ArrayList<>(read.faults());
        checked.refusals().forEach((number, why) -> faults.add(fault(file, number, cause(file, why), why.refusal())));
        faults.sort(Comparator.comparingInt(RowFault::row));
        return new Result(checked, faults);
    }

    private ValueColumns values(MovementImport row, ImportFile file) {
        return ValueColumns.of(
                file.header(), packs.all(), TableAct.read(row.act()).orElseThrow());
    }

    /** The cell that has to change. */
    private static ImportFile.Field cause(ImportFile file, CheckedSteps.RefusedStep why) {
        if (why.ofTarget()) {
            return ImportFile.Field.INTO;
        }
        if (why.refusal().region().isEmpty()) {
            return ImportFile.Field.CODE;
        }
        return file.columns().containsKey(ImportFile.Field.REGION) ? ImportFile.Field.REGION : ImportFile.Field.CITY;
    }

    private static RowFault fault(ImportFile file, int row, ImportFile.Field field, Refusal refusal) {
        return new RowFault(
                row,
                file.column(field),
                file.value(file.rows().get(row - 1), field),
                RowFault.Kind.REFUSED,
                "",
                Optional.of(refusal));
    }

    private ImportCheck.CodeTable issued() {
        OrganisationId self = unitOfWork.user().organisation();
        return new ImportCheck.CodeTable() {
            @Override
            public Map<Code, IssuedItem> locate(List<Code> codes) {
                return visibleCodes.locate(self, codes);
            }

            @Override
            public List<Code> nearest(String mistyped) {
                return visibleCodes.nearest(self, mistyped);
            }
        };
    }
}
