package com.jitrace.demo;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.CodeCancellationService;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs the demo's goods through every state: described, coded, released, shipped, received, sold, recalled. */
@ApplicationScoped
public class DemoGoodsJourney {
    /** The organisations of the demo. */
    record Cast(OrganisationId brand, OrganisationId distributor) {}

    /** Runs work in the name of a user. */
    interface InTheNameOf {
        <T> T as(String login, Supplier<T> work);
    }

    interface ChainWait {
        /** Waits until a row of an outbox is final. */
        void untilFinal(OrganisationId organisation, long row);

        void until(BooleanSupplier done);
    }

    private static final int CODES = 1_000;
    private static final int RECALLED_CODES = 100;
    private static final int CANCELLED_FROM = 990;
    private static final PlaceInput REIMS = new PlaceInput("FR-GES", "Reims");
    private static final LotDates BOTTLED = LotDates.of("2021-04-12", "", "");
    private static final PlaceInput HAMBURG = new PlaceInput("DE-HH", "Hamburg");
    private static final String UNKNOWN_BUT_WELL_FORMED = "ZZZZZ00000000000000";

    private final ProductService productService;
    private final ProductCatalogue productCatalogue;
    private final CodeOrderService codeOrderService;
    private final MovementService movementService;
    private final DemoCodeExport demoCodeExport;

    @Inject
    private AuthorisationService authorisationService;

    @Inject
    private CodeCancellationService codeCancellationService;

    @Inject
    private DemoMonthOfChecks demoMonthOfChecks;

    @Inject
    private DemoBottleProducts bottleProducts;

    @Inject
    private RecallService recallService;

    @Inject
    private ApprovalService approvalService;

    @Inject
    private OrganisationDirectory organisationDirectory;

    @Inject
    private BaseUrl baseUrl;

    @Inject
    private Clock clock;

    @Inject
    DemoGoodsJourney(
            ProductService productService,
            ProductCatalogue productCatalogue,
            CodeOrderService codeOrderService,
            MovementService movementService,
            DemoCodeExport demoCodeExport) {
        this.productService = productService;
        this.productCatalogue = productCatalogue;
        this.codeOrderService = codeOrderService;
        this.movementService = movementService;
        this.demoCodeExport = demoCodeExport;
    }

    void travel(DemoFile demo, Cast cast, InTheNameOf persons, ChainWait done) {
        List<Product> products = persons.as("brand-admin@demo", () -> describe(cast, done));
        BatchRef ref =
                persons.as("brand-admin@demo", () -> order(cast, products.get(0).id(), CODES, done));
        BatchRef recalled =
                persons.as("brand-admin@demo", () -> order(cast, products.get(1).id(), RECALLED_CODES, done));
        PartyId distributor = organisationDirectory
                .findParty(cast.distributor(), cast.brand(), PartyScope.ACTIVE_OR_OFFERED)
                .orElseThrow()
                .id();
        GoodsSelection.Range delivered = new GoodsSelection.Range(ref, 0, 199);
        GoodsSelection.Range deliveredAndRecalled = new GoodsSelection.Range(recalled, 40, RECALLED_CODES - 1);
        GoodsSelection.Range onTheWay = new GoodsSelection.Range(ref, 840, 899);
        persons.as("brand-admin@demo", () -> {
            done.untilFinal(cast.brand(), authorisationService.authorise(distributor, scope()));
            move(
                    cast.brand(),
                    movementService.record(new ReleaseGoodsCommand(
                            new GoodsSelection.Range(ref, 0, 899), Optional.of("L2104"), BOTTLED, Optional.of(REIMS))),
                    done);
            move(
                    cast.brand(),
                    movementService.record(new ReleaseGoodsCommand(
                            new GoodsSelection.Range(recalled, 0, RECALLED_CODES - 1), Optional.of(REIMS))),
                    done);
            for (GoodsSelection.Range goods : List.of(delivered, deliveredAndRecalled, onTheWay)) {
                move(
                        cast.brand(),
                        movementService.record(new ShipGoodsCommand(goods, distributor, Optional.of(REIMS))),
                        done);
            }
            if (codeCancellationService.cancel(ref, CANCELLED_FROM, CODES - 1)
                    instanceof CodeCancellationService.Waiting waiting) {
                done.untilFinal(cast.brand(), waiting.outboxId());
            }
            return true;
        });
        persons.as("distributor@demo", () -> {
            receiveAndSellTen(cast, delivered, done);
            receiveAndSellTen(cast, deliveredAndRecalled, done);
            return true;
        });
        done.untilFinal(cast.brand(), recall(recalled, persons));
        List<String[]> codes = demoCodeExport.lines(ref, persons, done);
        persons.as("brand-admin@demo", () -> {
            demoMonthOfChecks.live(
                    cast.brand(), codes.stream().map(row -> row[2]).toList(), done);
            return true;
        });
        list(demo, codes, demoCodeExport.lines(recalled, persons, done));
    }

    private void receiveAndSellTen(Cast cast, GoodsSelection.Range goods, ChainWait done) {
        move(cast.distributor(), movementService.record(new ReceiveGoodsCommand(goods, Optional.of(HAMBURG))), done);
        GoodsSelection.Range sold = new GoodsSelection.Range(goods.ref(), goods.first(), goods.first() + 9);
        move(cast.distributor(), movementService.record(new SellGoodsCommand(sold, HAMBURG)), done);
    }

    /** Requests a recall as one administrator and approves it as another; returns the row of the outbox. */
    private long recall(BatchRef ref, InTheNameOf persons) {
        RecallService.Asking asking = persons.as(
                "brand-admin@demo",
                () -> recallService.ask(
                        List.of(new RecallScope.OfBatch(ref.value())),
                        new RecallNotice(
                                "glass splinters were found in two bottles",
                                "Do not drink it. Bring it back to the shop; you get your money back")));
        String id = ((RecallService.Asked) asking).approvalId();
        ApprovalService.Decision decision = persons.as("brand-admin-2@demo", () -> approvalService.decide(id, true));
        String outcome = ((ApprovalService.Decided) decision).request().outcome();
        return Long.parseLong(outcome.substring(outcome.indexOf(':') + 1));
    }

    private AuthorisationService.Scope scope() {
        long now = clock.millis();
        return new AuthorisationService.Scope(
                Set.of(AuthorisableAct.SHIP, AuthorisableAct.RECEIVE, AuthorisableAct.SELL, AuthorisableAct.RETURN),
                Set.of("*"),
                Set.of("DE", "DK", "SE"),
                now - Duration.ofDays(1).toMillis(),
                now + Duration.ofDays(365).toMillis());
    }

    private List<Product> describe(Cast cast, ChainWait done) {
        if (productService.take(DemoResources.text("catalogue.csv")) instanceof ProductService.Described described
                && described.outboxId() > 0) {
            done.untilFinal(cast.brand(), described.outboxId());
        }
        bottleProducts.describeWine(
                cast.brand(), productCatalogue.all(cast.brand()).get(0), done);
        return productCatalogue.all(cast.brand());
    }

    /** Orders codes of a product, waits until they are certified, and returns the batch. */
    BatchRef order(Cast cast, ProductId product, int count, ChainWait done) {
        return order(codeOrderService, cast.brand(), product, count, done);
    }

    static BatchRef order(
            CodeOrderService codeOrderService, OrganisationId brand, ProductId product, int count, ChainWait done) {
        if (codeOrderService.order(product, count) instanceof CodeOrderService.Ordered ordered) {
            done.until(() -> sent(codeOrderService, ordered.ref()) > 0);
            done.untilFinal(brand, sent(codeOrderService, ordered.ref()));
            return ordered.ref();
        }
        throw new IllegalStateException("the demo's codes were not ordered");
    }

    private static long sent(CodeOrderService codeOrderService, BatchRef ref) {
        return codeOrderService.find(ref).orElseThrow().outboxId();
    }

    static void move(OrganisationId who, RecordingResult recorded, ChainWait done) {
        if (recorded instanceof RecordingResult.Waiting waiting) {
            waiting.outboxIds().forEach(row -> done.untilFinal(who, row));
        } else {
            throw new IllegalStateException("the demo's goods do not move: " + recorded);
        }
    }

    private void list(DemoFile demo, List<String[]> codes, List<String[]> recalled) {
        String gtin = codes.get(0)[1];
        add(demo, "NOT_RELEASED", codes.get(950), "");
        add(demo, "OPEN", codes.get(150), "");
        add(demo, "MATCH", codes.get(151), "?region=DE-HH");
        add(demo, "MISMATCH", codes.get(152), "?region=US-NY");
        add(demo, "SOLD", codes.get(3), "");
        add(demo, "RECALLED", recalled.get(7), "");
        add(demo, "CANCELLED", codes.get(CANCELLED_FROM + 5), "");
        add(demo, "REPEATED", codes.get(DemoMonthOfChecks.COPIED), "");
        String unknown = com.jitrace.app.goods.code.Code.withCheck(UNKNOWN_BUT_WELL_FORMED)
                .value();
        demo.items.add(new DemoFile.Item("UNKNOWN", baseUrl.digitalLink(gtin, unknown), gtin, unknown, ""));
        String mistyped = unknown.substring(0, 19) + (unknown.endsWith("0") ? "1" : "0");
        demo.items.add(new DemoFile.Item("MISTYPED", baseUrl.digitalLink(gtin, mistyped), gtin, mistyped, ""));
    }

    private void add(DemoFile demo, String state, String[] row, String query) {
        demo.items.add(new DemoFile.Item(state, row[3] + query, row[1], row[2], row[4]));
    }
}
