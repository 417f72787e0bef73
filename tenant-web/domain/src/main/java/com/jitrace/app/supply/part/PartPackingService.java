package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.packing.CasePackingService;
import com.jitrace.app.goods.packing.PackingLineCasePacker;
import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets a supplier pack registered parts into cases, which get SSCCs from the manufacturer's prefix. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class PartPackingService {
    private final PackingLineCasePacker packingLineCasePacker;
    private final PartCommissioner partCommissioner;
    private final CurrentUser user;

    @Inject
    PartPackingService(
            PackingLineCasePacker packingLineCasePacker, PartCommissioner partCommissioner, CurrentUser user) {
        this.packingLineCasePacker = packingLineCasePacker;
        this.partCommissioner = partCommissioner;
        this.user = user;
    }

    /**
     * Packs all cases or none.
     *
     * @param each parts in a case; the last case may have fewer
     */
    public CasePackingService.Outcome pack(GoodsSelection.Range parts, int each, Optional<PlaceInput> where) {
        Optional<IssuedBatch> batch = partCommissioner.findBatch(user.required().organisation(), parts.ref());
        if (batch.isEmpty()
                || parts.first() < 0
                || parts.first() > parts.last()
                || parts.last() >= batch.get().batchCount()) {
            return refused("capture.range");
        }
        if (each < 1 || (parts.last() - parts.first()) / each >= CasePackingService.CASES_MAX) {
            return refused("cases.size");
        }
        return packingLineCasePacker.fill(new CasePackingService.Line(parts, "", each, false), where);
    }

    private static CasePackingService.Outcome refused(String code) {
        return new CasePackingService.Stopped(List.of(new MovementRefusal("", code)));
    }
}
