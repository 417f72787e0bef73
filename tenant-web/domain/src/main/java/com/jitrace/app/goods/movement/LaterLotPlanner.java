package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.goods.movement.command.NameLot;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Plans the naming of a lot for items that are released already, wherever they are. */
@ApplicationScoped
class LaterLotPlanner {

    private final SelectionResolver resolver;
    private final MovementRules rules;
    private final Recording recording;
    private final Lots lots;

    @Inject
    LaterLotPlanner(SelectionResolver resolver, MovementRules rules, Recording recording, Lots lots) {
        this.resolver = resolver;
        this.rules = rules;
        this.recording = recording;
        this.lots = lots;
    }

    MovementPlan plan(SignedIn who, NameLot command) {
        ResolvedSelection goods = resolver.asItems(who.organisation(), command.goods());
        List<String> products = goods.shares().stream()
                .flatMap(share -> share.products().stream())
                .distinct()
                .toList();
        if (!goods.refusals().isEmpty()) {
            return new MovementPlan.Refused(goods.refusals());
        } else if (!goods.shares().stream().allMatch(BrandShare::own)) {
            return MovementPlan.refused("", "capture.only-brand");
        } else if (!Lots.isLabel(command.lot()) || products.size() != 1) {
            return MovementPlan.refused(
                    command.lot(), products.size() == 1 ? "capture.lot-form" : "capture.lot-one-product");
        }
        Recording.Event event = recording.now(Act.RELEASE, Optional.empty());
        Movement movement = Movement.of(Movement.Procedure.BRAND_ORDER, event.act(), event.where(), goods.shares());
        return MovementPlan.unless(rules.firstRefusals(who.organisation(), movement), session -> {
            Recording.Entries entries = recording.begin(session, Lots.ASSIGNMENT);
            goods.shares()
                    .forEach(items -> entries.add(
                            event,
                            items,
                            Optional.empty(),
                            (share, details) -> lots.named(session, products.getFirst(), command.lot())
                                    .assigning(share.goods(), details)));
            return entries.send(who);
        });
    }
}
