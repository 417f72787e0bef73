package com.jitrace.demo;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.RecordStepCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.spi.Example;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Releases a few items of a pack's example, and records its steps. */
@ApplicationScoped
class DemoExampleItems {
    private static final int ITEMS = 3;
    private static final PlaceInput HAMBURG = new PlaceInput("DE-HH", "Hamburg");

    private final DemoExampleProducts products;
    private final CodeOrderService codeOrderService;
    private final MovementService movementService;

    @Inject
    DemoExampleItems(DemoExampleProducts products, CodeOrderService codeOrderService, MovementService movementService) {
        this.products = products;
        this.codeOrderService = codeOrderService;
        this.movementService = movementService;
    }

    /** Returns their batch. */
    BatchRef make(Organisation brand, PackDescription pack, Example example, DemoGoodsJourney.ChainWait done) {
        BatchRef ref = DemoGoodsJourney.order(
                codeOrderService, brand.id(), products.store(brand, pack, example, done), ITEMS, done);
        GoodsSelection all = new GoodsSelection.Range(ref, 0, ITEMS - 1);
        DemoGoodsJourney.move(
                brand.id(),
                movementService.record(new ReleaseGoodsCommand(all, DemoExampleProducts.LOT, Optional.of(HAMBURG))),
                done);
        for (Example.Step step : example.steps()) {
            RecordStepCommand command =
                    new RecordStepCommand(all, pack.qualified(step.step().id()), Optional.of(HAMBURG));
            DemoGoodsJourney.move(
                    brand.id(), movementService.record(command, DemoExampleProducts.named(pack, step.values())), done);
        }
        return ref;
    }
}
