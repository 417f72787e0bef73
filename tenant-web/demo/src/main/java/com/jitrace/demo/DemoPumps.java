package com.jitrace.demo;

import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.tenancy.Organisation;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Pumps that their maker's own rule keeps from being shipped until they have passed a pressure test. */
@ApplicationScoped
class DemoPumps {

    static final String UNTESTED = "UNTESTED_PUMP";
    static final String DEALER = "Example Pump Trade";
    private static final int PUMPS = 3;
    private static final Optional<PlaceInput> WORKS = Optional.of(new PlaceInput("DE-HH", "Hamburg"));

    private final DemoAccounts accounts;
    private final DemoOwnRules ownRules;
    private final DemoSupplyingBrands products;
    private final DemoSilentPartner silent;
    private final DemoCodeExport demoCodeExport;
    private final CodeOrderService codeOrderService;
    private final MovementService movementService;

    @Inject
    DemoPumps(
            DemoAccounts accounts,
            DemoOwnRules ownRules,
            DemoSupplyingBrands products,
            DemoSilentPartner silent,
            DemoCodeExport demoCodeExport,
            CodeOrderService codeOrderService,
            MovementService movementService) {
        this.accounts = accounts;
        this.ownRules = ownRules;
        this.products = products;
        this.silent = silent;
        this.demoCodeExport = demoCodeExport;
        this.codeOrderService = codeOrderService;
        this.movementService = movementService;
    }

    void make(DemoFile demo, Organisation brand, DemoGoodsJourney.ChainWait done) {
        accounts.open(demo, brand.id(), DemoPacks.ADMIN, Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), DemoPacks.ADMIN + "-2", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        BatchRef ref = accounts.as(DemoPacks.ADMIN + "@demo", () -> release(brand, done));
        accounts.issueKeys(demo);
        DemoParts.add(demo, UNTESTED, demoCodeExport.lines(DemoPacks.ADMIN, ref, accounts::as, done));
        demo.write();
    }

    /** Returns their batch. */
    private BatchRef release(Organisation brand, DemoGoodsJourney.ChainWait done) {
        ownRules.publish(brand.id(), "pump-rules.json", done);
        silent.partner(brand.id(), DEALER, "DE", PartnerDetails.NONE, done);
        ProductId pump = products.product(brand, 9, "Process pump P24", Map.of("x.test-bar", "24"), done)
                .id();
        BatchRef ref = DemoGoodsJourney.order(codeOrderService, brand.id(), pump, PUMPS, done);
        DemoGoodsJourney.move(
                brand.id(),
                movementService.record(new ReleaseGoodsCommand(new GoodsSelection.Range(ref, 0, PUMPS - 1), WORKS)),
                done);
        return ref;
    }
}
