package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.packing.FillingCases;
import com.jitrace.app.goods.packing.PackingIntoCases;
import com.jitrace.app.goods.recording.Commissioning;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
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
public class PackingParts {
    private final FillingCases filling;
    private final Commissioning batches;
    private final CurrentUser user;

    @Inject
    PackingParts(FillingCases filling, Commissioning batches, CurrentUser user) {
        this.filling = filling;
        this.batches = batches;
        this.user = user;
    }

    /**
     * Packs all cases or none.
     *
     * @param each parts in a case; the last case may have fewer
     */
    public PackingIntoCases.Outcome pack(Selection.Range parts, int each, Optional<PlaceInput> where) {
        Optional<IssuedBatch> batch = batches.findBatch(user.required().organisation(), parts.ref());
        if (batch.isEmpty()
                || parts.first() < 0
                || parts.first() > parts.last()
                || parts.last() >= batch.get().batchCount()) {
            return refused("capture.range");
        }
        if (each < 1 || (parts.last() - parts.first()) / each >= PackingIntoCases.CASES_MAX) {
            return refused("cases.size");
        }
        return filling.fill(new PackingIntoCases.Line(parts, "", each, false), where);
    }

    private static PackingIntoCases.Outcome refused(String code) {
        return new PackingIntoCases.Stopped(List.of(new Refusal("", code)));
    }
}
