package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.AdoptingLabels;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.IssuingCodes;
import com.jitrace.app.goods.code.OrderingCodes;
import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.goods.outcome.RolledBack;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.supply.part.Allotments;
import com.jitrace.app.supply.part.PartDrawRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Stores the batch of a sheet's new parts, in the manufacturer's open database. Refusals are thrown as {@link RolledBack}. */
@Dependent
class SheetBatchRepository {
    private final QuotaReservation reserving;
    private final IssuingCodes issuing;
    private final AdoptingLabels adopting;
    private final Allotments allotments;
    private final CodeBatchRepository codeBatchRepository;
    private final PartDrawRepository partDrawRepository;

    @Inject
    SheetBatchRepository(
            QuotaReservation reserving,
            IssuingCodes issuing,
            AdoptingLabels adopting,
            Allotments allotments,
            CodeBatchRepository codeBatchRepository,
            PartDrawRepository partDrawRepository) {
        this.reserving = reserving;
        this.issuing = issuing;
        this.adopting = adopting;
        this.allotments = allotments;
        this.codeBatchRepository = codeBatchRepository;
        this.partDrawRepository = partDrawRepository;
    }

    void lock() {
        allotments.lock();
    }

    /** Returns the submission. */
    long add(SignedIn who, SheetPlan plan, String ref, long now) {
        SheetTarget target = plan.target();
        long left = allotments.left(target.allotment());
        if (plan.pieces() > left) {
            throw SheetCodeIssuer.refused("sheet.over-grant", left);
        } else if (target.allotment().hasMarks()) {
            List<String> marks = plan.added().stream()
                    .flatMap(row -> row.mark().stream())
                    .map(PrintedSerial::text)
                    .toList();
            adopting.adopt(
                            who,
                            target.part(),
                            "",
                            new AdoptingLabels.ForeignLabels(ref, target.part().gtin(), AdoptingLabels.OF_MARKS, marks))
                    .ifPresent(fault -> {
                        throw SheetCodeIssuer.refused(
                                fault.why().key(), fault.why().arguments().toArray());
                    });
        } else if (reserving.reserveWithoutIssue(who, ref, target.part().id(), plan.pieces(), "")
                instanceof OrderingCodes.NotOrdered not) {
            throw SheetCodeIssuer.refused(not.code(), not.argument());
        } else {
            issuing.send(
                    who,
                    ref,
                    issuing.unissued(who.organisation(), ref).orElseThrow().tree());
        }
        partDrawRepository.addDraw(target.allotment(), ref, plan.pieces(), who.accountId(), now);
        return codeBatchRepository.submission(ref);
    }
}
