package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.selection.VisibleCodes;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** Checks an uploaded file for the signed-in user: its cells first, then its goods by the rules for movements. */
@ApplicationScoped
class CheckingImport {
    private final UnitOfWork unitOfWork;
    private final VisibleCodes visibleCodes;
    private final AddresseeNames partners;
    private final CheckingRows rows;

    @Inject
    CheckingImport(UnitOfWork unitOfWork, VisibleCodes visibleCodes, AddresseeNames partners, CheckingRows rows) {
        this.unitOfWork = unitOfWork;
        this.visibleCodes = visibleCodes;
        this.partners = partners;
        this.rows = rows;
    }

    ImportingMovements.DryRun dryRun(MovementImport row) {
        ImportCheck.Result result = check(row);
        ImportFile file = row.file();
        return new ImportingMovements.DryRun(
                row.id(),
                row.act(),
                row.fileHash(),
                file,
                result.good().size(),
                result.faults(),
                ImportPreview.of(
                        row.act(), file, result.good(), rows.opened(unitOfWork.user(), row.act(), result.good())));
    }

    ImportCheck.Result check(MovementImport row) {
        ImportFile file = row.file();
        return rows.check(
                unitOfWork.user(),
                row.act(),
                file,
                new ImportCheck(
                                file,
                                row.act(),
                                unitOfWork.now(),
                                issued(),
                                partners.of(unitOfWork.user().organisation()))
                        .check());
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
