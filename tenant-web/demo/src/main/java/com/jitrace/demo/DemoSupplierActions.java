package com.jitrace.demo;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.part.SupplierCodeOrderService;
import com.jitrace.app.supply.registration.PartRegistrationService;
import com.jitrace.app.supply.specification.MeasuredValues;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Does the work of the demo's supplier: draws codes, registers parts and ships them. */
@ApplicationScoped
public class DemoSupplierActions {
    static final String LENGTH = "length";
    static final String MILLIMETRES = "mm";
    private static final PlaceInput HAMBURG = new PlaceInput("DE-HH", "Hamburg");
    private static final int CODE_COLUMN = 2;

    /** The supplier, its party, and the party to which it ships. */
    record Way(OrganisationId supplier, PartyId supplierParty, PartyId brandParty) {}

    private final SupplierCodeOrderService supplierCodeOrderService;
    private final PartRegistrationService partRegistrationService;
    private final MovementService movementService;

    @Inject
    DemoSupplierActions(
            SupplierCodeOrderService supplierCodeOrderService,
            PartRegistrationService partRegistrationService,
            MovementService movementService) {
        this.supplierCodeOrderService = supplierCodeOrderService;
        this.partRegistrationService = partRegistrationService;
        this.movementService = movementService;
    }

    /**
     * Registers pieces of a part number and ships them.
     *
     * @param measured the measured value of each piece; empty when the part number has no characteristics
     * @return the columns of their codes: item, gtin, code, link
     */
    List<String[]> deliver(
            Way way, ProductId product, List<String> measured, int pieces, DemoGoodsJourney.ChainWait done) {
        if (!(supplierCodeOrderService.draw(way.supplierParty(), product, pieces)
                instanceof SupplierCodeOrderService.Drawn drawn)) {
            throw new IllegalStateException("the demo's supplier may not draw codes of " + product);
        }
        List<String[]> codes = new ArrayList<>();
        done.until(() -> {
            if (supplierCodeOrderService.fetch(drawn.ref()) instanceof SupplierCodeOrderService.Fetched list) {
                list.csv().lines().skip(1).map(line -> line.split(",", -1)).forEach(codes::add);
            }
            return !codes.isEmpty();
        });
        for (int i = 0; i < pieces; i++) {
            register(way, codes.get(i)[CODE_COLUMN], i, measured, done);
        }
        GoodsSelection.Range all = new GoodsSelection.Range(drawn.ref(), 0, pieces - 1);
        DemoGoodsJourney.move(
                way.supplier(),
                movementService.record(new ShipGoodsCommand(all, way.brandParty(), Optional.of(HAMBURG))),
                done);
        return codes;
    }

    private void register(Way way, String code, int number, List<String> measured, DemoGoodsJourney.ChainWait done) {
        MeasuredValues values = new MeasuredValues(
                measured.isEmpty()
                        ? Map.of()
                        : Map.of(
                                LENGTH, new MeasuredValues.Value(measured.get(number % measured.size()), MILLIMETRES)));
        PartRegistrationService.Made made =
                new PartRegistrationService.Made(code, 1, "NH-" + (1001 + number), "", "", values);
        List<Long> row = new ArrayList<>();
        // the projection into the supplier's database takes a moment
        done.until(() -> {
            if (partRegistrationService.register(made, Optional.of(HAMBURG), false)
                    instanceof PartRegistrationService.Registered registered) {
                row.add(registered.submission());
            }
            return !row.isEmpty();
        });
        done.untilFinal(way.supplier(), row.get(0));
    }
}
