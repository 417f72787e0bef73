package com.jitrace.app.start.demo;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.CancellingCodes;
import com.jitrace.app.goods.code.OrderingCodes;
import com.jitrace.app.goods.media.Pictures;
import com.jitrace.app.goods.media.TakingFiles;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.movement.command.ShipGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.governance.Authorising;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.recall.Recalling;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.Scope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs the demo's goods through every state: described, coded, released, shipped, received, sold, recalled. */
@ApplicationScoped
public class DemoJourney {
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
    private static final PlaceInput HAMBURG = new PlaceInput("DE-HH", "Hamburg");
    private static final String UNKNOWN_BUT_WELL_FORMED = "ZZZZZ00000000000000";

    private final DescribingProducts describing;
    private final Catalogue catalogue;
    private final OrderingCodes ordering;
    private final RecordingMovements movements;
    private final DemoExport exports;

    @Inject
    private Authorising authorising;

    @Inject
    private CancellingCodes cancelling;

    @Inject
    private DemoMonth month;

    @Inject
    private Pictures pictures;

    @Inject
    private TakingFiles files;

    @Inject
    private Recalling recalling;

    @Inject
    private TwoPersons twoPersons;

    @Inject
    private Organisations organisations;

    @Inject
    private BaseUrl baseUrl;

    @Inject
    private Clock clock;

    @Inject
    DemoJourney(
            DescribingProducts describing,
            Catalogue catalogue,
            OrderingCodes ordering,
            RecordingMovements movements,
            DemoExport exports) {
        this.describing = describing;
        this.catalogue = catalogue;
        this.ordering = ordering;
        this.movements = movements;
        this.exports = exports;
    }

    void travel(DemoFile demo, Cast cast, InTheNameOf persons, ChainWait done) {
        List<Product> products = persons.as("brand-admin@demo", () -> describe(cast, done));
        String ref =
                persons.as("brand-admin@demo", () -> order(cast, products.get(0).id(), CODES, done));
        String recalled =
                persons.as("brand-admin@demo", () -> order(cast, products.get(1).id(), RECALLED_CODES, done));
        String distributor = organisations
                .findParty(cast.distributor(), cast.brand(), PartyScope.ACTIVE_OR_OFFERED)
                .orElseThrow()
                .id();
        Selection.Range delivered = new Selection.Range(ref, 0, 199);
        Selection.Range deliveredAndRecalled = new Selection.Range(recalled, 40, RECALLED_CODES - 1);
        Selection.Range onTheWay = new Selection.Range(ref, 840, 899);
        persons.as("brand-admin@demo", () -> {
            done.untilFinal(cast.brand(), authorising.authorise(distributor, scope()));
            move(
                    cast.brand(),
                    movements.record(new ReleaseGoods(new Selection.Range(ref, 0, 899), Optional.of(REIMS))),
                    done);
            move(
                    cast.brand(),
                    movements.record(
                            new ReleaseGoods(new Selection.Range(recalled, 0, RECALLED_CODES - 1), Optional.of(REIMS))),
                    done);
            for (Selection.Range goods : List.of(delivered, deliveredAndRecalled, onTheWay)) {
                move(cast.brand(), movements.record(new ShipGoods(goods, distributor, Optional.of(REIMS))), done);
            }
            if (cancelling.cancel(ref, CANCELLED_FROM, CODES - 1) instanceof CancellingCodes.Waiting waiting) {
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
        List<String[]> codes = exports.lines(ref, persons, done);
        persons.as("brand-admin@demo", () -> {
            month.live(cast.brand(), codes.stream().map(row -> row[2]).toList(), done);
            return true;
        });
        list(demo, codes, exports.lines(recalled, persons, done));
    }

    private void receiveAndSellTen(Cast cast, Selection.Range goods, ChainWait done) {
        move(cast.distributor(), movements.record(new ReceiveGoods(goods, Optional.of(HAMBURG))), done);
        Selection.Range sold = new Selection.Range(goods.ref(), goods.first(), goods.first() + 9);
        move(cast.distributor(), movements.record(new SellGoods(sold, HAMBURG)), done);
    }

    /** Requests a recall as one administrator and approves it as another; returns the row of the outbox. */
    private long recall(String ref, InTheNameOf persons) {
        Recalling.Asking asking = persons.as(
                "brand-admin@demo",
                () -> recalling.ask(
                        List.of(new Scope.OfBatch(ref)),
                        new RecallNotice(
                                "glass splinters were found in two bottles",
                                "Do not drink it. Bring it back to the shop; you get your money back")));
        String id = ((Recalling.Asked) asking).approvalId();
        TwoPersons.Decision decision = persons.as("brand-admin-2@demo", () -> twoPersons.decide(id, true));
        String outcome = ((TwoPersons.Decided) decision).request().outcome();
        return Long.parseLong(outcome.substring(outcome.indexOf(':') + 1));
    }

    private Authorising.Scope scope() {
        long now = clock.millis();
        return new Authorising.Scope(
                Set.of(Act.SHIP, Act.RECEIVE, Act.SELL, Act.RETURN),
                Set.of("*"),
                Set.of("DE", "DK", "SE"),
                now - Duration.ofDays(1).toMillis(),
                now + Duration.ofDays(365).toMillis());
    }

    private List<Product> describe(Cast cast, ChainWait done) {
        if (describing.take(csv("catalogue.csv")) instanceof DescribingProducts.Described described
                && described.outboxId() > 0) {
            done.untilFinal(cast.brand(), described.outboxId());
        }
        illustrate(cast, catalogue.all(cast.brand()).get(0), done);
        return catalogue.all(cast.brand());
    }

    /** Adds a picture, signs and a vendor, with which a consumer can compare the item. */
    private void illustrate(Cast cast, Product product, ChainWait done) {
        if (!(pictures.take(DemoPicture.bottle()) instanceof Pictures.Taken picture)) {
            throw new IllegalStateException("the demo's picture was not taken");
        }
        if (!(files.take(new ByteArrayInputStream(DemoDocument.serving())) instanceof TakingFiles.Taken leaf)) {
            throw new IllegalStateException("the demo's document was not taken");
        }
        ProductForm draft = new ProductForm(
                product.gtin(),
                product.name(),
                product.sheet().description(),
                product.sheet().attributes(),
                List.of(picture.hash()),
                List.of(
                        "A mill is embossed in the glass below the neck.",
                        "The capsule is dark red and ends in a gold ring.",
                        "The mill on the label has four sails and no door."),
                List.of(new ProductForm.Vendor(
                        DemoSeeding.DISTRIBUTOR, "DE-HH", "Hamburg", "https://nordlicht.example/")),
                List.of(),
                List.of(new ProductForm.Media(leaf.hash(), DemoDocument.TITLE, "en")));
        if (describing.take(draft) instanceof DescribingProducts.Described described && described.outboxId() > 0) {
            done.untilFinal(cast.brand(), described.outboxId());
        }
    }

    /** Orders codes of a product, waits until they are certified, and returns the batch. */
    String order(Cast cast, String product, int count, ChainWait done) {
        return order(ordering, cast.brand(), product, count, done);
    }

    static String order(OrderingCodes ordering, OrganisationId brand, String product, int count, ChainWait done) {
        if (ordering.order(product, count) instanceof OrderingCodes.Ordered ordered) {
            done.until(() -> sent(ordering, ordered.ref()) > 0);
            done.untilFinal(brand, sent(ordering, ordered.ref()));
            return ordered.ref();
        }
        throw new IllegalStateException("the demo's codes were not ordered");
    }

    private static long sent(OrderingCodes ordering, String ref) {
        return ordering.find(ref).orElseThrow().outboxId();
    }

    static void move(OrganisationId who, Recorded recorded, ChainWait done) {
        if (recorded instanceof Recorded.Waiting waiting) {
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
        add(demo, "REPEATED", codes.get(DemoMonth.COPIED), "");
        String unknown = com.jitrace.app.goods.code.Code.withCheck(UNKNOWN_BUT_WELL_FORMED)
                .value();
        demo.items.add(new DemoFile.Item("UNKNOWN", baseUrl.digitalLink(gtin, unknown), gtin, unknown, ""));
        String mistyped = unknown.substring(0, 19) + (unknown.endsWith("0") ? "1" : "0");
        demo.items.add(new DemoFile.Item("MISTYPED", baseUrl.digitalLink(gtin, mistyped), gtin, mistyped, ""));
    }

    private void add(DemoFile demo, String state, String[] row, String query) {
        demo.items.add(new DemoFile.Item(state, row[3] + query, row[1], row[2], row[4]));
    }

    static String csv(String file) {
        try (InputStream in = DemoJourney.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("the demo's " + file + " is missing");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
