package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.TestReadModels;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The projection of certified blocks into one organisation's read model: visibility, corrections, recalls, units, and a complete rebuild. */
class ProjectionTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final OrganisationId ORGANISATION =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final String BRAND = "b".repeat(32);
    private static final String SHOP = "c".repeat(32);
    private static final String CARRIER = "d".repeat(32);
    private static final String PRODUCT = "e".repeat(32);
    private static final String UNIT = "f".repeat(32);
    private static final String REF = "7F3KQ";
    private static final String HASH = "1".repeat(64);
    private static final EventDetails LYON = EventDetails.none().withPlace(EventPlace.of("FR-ARA"));
    private static final ChainVisibility OF_THE_BRAND =
            new ChainVisibility(Set.of(new PartyId(BRAND)), Set.of(new PartyId(BRAND)), Set.of(SHOP));
    private static final ChainVisibility OF_THE_SHOP =
            new ChainVisibility(Set.of(new PartyId(SHOP)), Set.of(new PartyId(BRAND)), Set.of());
    private static final ChainVisibility OF_A_STRANGER =
            new ChainVisibility(Set.of(new PartyId("9".repeat(32))), Set.of(), Set.of());

    private static final ReadModelQueries model = APPLICATION.the(ReadModelQueries.class);

    private final List<CertifiedBlock> chain = new ArrayList<>();
    private long leaves;

    @AfterEach
    void theSumsAreThoseOfTheRuns() throws IOException {
        SumsOfRuns.agree(ORGANISATION);
    }

    @BeforeEach
    void released() {
        TestReadModels.empty(ORGANISATION);
        block(BRAND, new ProductStatement(PRODUCT, Optional.empty(), Optional.empty(), HASH));
        block(BRAND, new IssueCodesStatement(REF, BRAND, 100, "8".repeat(32), PRODUCT, HASH));
        block(BRAND, new ReleaseStatement(items(0, 49), Optional.empty(), EventDetails.none()));
    }

    @Test
    void aBrandSeesEveryStepAPartnerWhatConcernsItAndAStrangerNothing() {
        block(
                BRAND,
                new ShipStatement(items(0, 9), SHOP, EventDetails.none()),
                new ShipStatement(items(20, 29), CARRIER, EventDetails.none()));
        block(SHOP, new ReceiveStatement(items(0, 9), LYON));
        block(SHOP, new SellStatement(items(3, 3), LYON));
        project(OF_THE_BRAND);
        assertThat(acts(3)).containsExactly("release", "ship", "receive", "sell");
        assertThat(state(3).status()).isEqualTo(ItemState.SOLD);
        assertThat(state(3).region()).isEqualTo("FR-ARA");
        assertThat(state(25).addressee().value()).isEqualTo(CARRIER);
        assertThat(state(80).status()).isEqualTo(ItemState.ISSUED);
        TestReadModels.empty(ORGANISATION);
        project(OF_THE_SHOP);
        assertThat(acts(3)).containsExactly("ship", "receive", "sell");
        assertThat(state(4).custodian().value()).isEqualTo(SHOP);
        assertThat(acts(25)).isEmpty();
        assertThat(state(25)).isEqualTo(ItemState.UNTOLD);
        TestReadModels.empty(ORGANISATION);
        project(OF_A_STRANGER);
        assertThat(acts(3)).isEmpty();
        assertThat(state(3)).isEqualTo(ItemState.UNTOLD);
        assertThat(height()).isEqualTo(chain.size());
    }

    @Test
    @Tag("mysql")
    @Tag("always")
    void theSameBlocksOnceMoreGiveTheSameRows() {
        block(BRAND, new ShipStatement(items(0, 9), SHOP, EventDetails.none()));
        SignedBatch wrong = block(SHOP, new ReceiveStatement(items(0, 9), LYON));
        block(SHOP, correction(wrong, 4, 6));
        block(BRAND, new RecallStatement(some(2, 7), Optional.of("glass"), Optional.empty()));
        project(OF_THE_BRAND);
        String digest = DATABASES.inTransaction(ORGANISATION, APPLICATION.the(ProjectionRepository.class)::digest);
        TestReadModels.empty(ORGANISATION);
        assertThat(DATABASES.inTransaction(ORGANISATION, APPLICATION.the(ProjectionRepository.class)::digest))
                .isNotEqualTo(digest);
        project(OF_THE_BRAND);
        assertThat(DATABASES.inTransaction(ORGANISATION, APPLICATION.the(ProjectionRepository.class)::digest))
                .isEqualTo(digest);
    }

    @Test
    @Tag("mysql")
    @Tag("always")
    void aSaleThatIsCorrectedOrReturnedDoesNotCountAndACorrectedReturnCountsAgain() {
        SignedBatch sold = block(BRAND, new SellStatement(items(0, 9), LYON));
        block(BRAND, correction(sold, 0, 1));
        SignedBatch returned = block(BRAND, new ReturnStatement(items(5, 8), LYON));
        block(BRAND, correction(returned, 8, 8));
        block(BRAND, new ShipStatement(items(0, 1), SHOP, EventDetails.none()));
        project(OF_THE_BRAND);

        assertThat(TestSessions.inTransaction(
                        ORGANISATION,
                        Sql.of("SELECT place, SUM(items) FROM rm_flow WHERE target = 'sold' GROUP BY place")::sums))
                .isEqualTo(Map.of("FR-ARA", 5L));
    }

    @Test
    void aBlockIsWrittenOnlyOnce() {
        block(BRAND, new ShipStatement(items(0, 9), SHOP, EventDetails.none()));
        chain.subList(0, 3).forEach(block -> write(OF_THE_BRAND, block));
        assertThatThrownBy(() -> write(OF_THE_BRAND, chain.get(2))).isInstanceOf(RuntimeException.class);
        assertThat(height()).isEqualTo(3);
        assertThat(acts(3)).containsExactly("release");
    }

    @Test
    void aCorrectionRestoresWhatNothingTouchedSinceAndIsARemarkForTheRest() {
        block(BRAND, new ShipStatement(items(0, 9), SHOP, EventDetails.none()));
        SignedBatch received = block(SHOP, new ReceiveStatement(items(0, 9), LYON));
        block(SHOP, new SellStatement(items(5, 5), LYON));
        block(SHOP, correction(received, 4, 6));
        project(OF_THE_BRAND);
        assertThat(state(4).addressee().value()).as("under way again").isEqualTo(SHOP);
        assertThat(state(4).place()).isEmpty();
        assertThat(state(5).status()).as("sold since: stays so").isEqualTo(ItemState.SOLD);
        assertThat(state(7).custodian().value()).as("not named").isEqualTo(SHOP);
        assertThat(acts(4)).containsExactly("release", "ship", "receive", "correct");
        assertThat(acts(5)).containsExactly("release", "ship", "receive", "sell", "correct");
    }

    @Test
    void aWarningLiftedForSomeItemsStaysForTheOthers() {
        block(BRAND, new RecallStatement(some(0, 9), Optional.of("glass"), Optional.empty()));
        block(BRAND, new LiftRecallStatement(some(3, 5), Optional.empty(), Optional.empty()));
        project(OF_THE_BRAND);
        for (int item = 0; item < 12; item++) {
            assertThat(recalled(item)).as("item " + item).isEqualTo(item < 3 || item > 5 && item < 10);
        }
    }

    @Test
    @Tag("mysql")
    @Tag("always")
    void aMovedUnitMovesWhatIsInIt() {
        block(
                BRAND,
                new PackGoodsStatement(
                        UNIT, PackingStatement.Contents.of((EventGoods.Loose) items(0, 9)), EventDetails.none()));
        block(BRAND, new ShipStatement(EventGoods.unit(UNIT), SHOP, EventDetails.none()));
        block(SHOP, new ReceiveStatement(EventGoods.unit(UNIT), LYON));
        project(OF_THE_SHOP);
        for (int item : new int[] {0, 9}) {
            assertThat(state(item).custodian().value()).isEqualTo(SHOP);
            assertThat(state(item).unit()).isEqualTo(UNIT);
            assertThat(acts(item)).containsExactly("ship", "receive");
        }
        assertThat(state(10)).isEqualTo(ItemState.UNTOLD);
        List<ItemStateRun> runs = DATABASES.inTransaction(ORGANISATION, () -> model.runs(new BatchRef(REF)));
        assertThat(runs.stream().filter(run -> run.state().custodian().value().equals(SHOP)))
                .as("one row for ten items that travel together")
                .singleElement()
                .isEqualTo(new ItemStateRun(0, 9, state(0)));
    }

    private static EventGoods items(int first, int last) {
        return EventGoods.items(REF, IndexRanges.of(first, last));
    }

    private static RecallScope some(int first, int last) {
        return new RecallScope.OfItems(List.of(new BatchItems(REF, IndexRanges.of(first, last))));
    }

    private static CorrectStatement correction(SignedBatch of, int first, int last) {
        return new CorrectStatement(items(first, last), new ChainEntryReference(of.batchId(), 0), EventDetails.none());
    }

    /** Appends a block with one batch. It is not certified, because the projection gets only certified blocks and does not check them. */
    private SignedBatch block(String author, Statement... statements) {
        String nonce = String.format("%032x", chain.size() + 1);
        SignedBatch batch = new BatchSigner(HASH, author, author, SecretKey.ofSeed(new byte[32]))
                .sign(nonce, 1_000, List.of(statements));
        List<byte[]> bytes = new ArrayList<>(List.of(batch.leaf()));
        bytes.addAll(batch.entries());
        bytes.add(new byte[] {0}); // in place of the block leaf, which the projection does not read
        long height = chain.size() + 1;
        chain.add(new CertifiedBlock(height, 1_000 * height, leaves, bytes, ""));
        leaves += bytes.size();
        return batch;
    }

    private void project(ChainVisibility slice) {
        chain.forEach(block -> write(slice, block));
    }

    private static void write(ChainVisibility slice, CertifiedBlock block) {
        DATABASES.inTransaction(ORGANISATION, () -> {
            APPLICATION
                    .the(BlockProjector.Factory.class)
                    .create(model, slice, BlockEntrySlice.whole(block), new SaleTimes(Map.of()))
                    .write();
            return true;
        });
    }

    private static ItemState state(int item) {
        return DATABASES.inTransaction(ORGANISATION, () -> model.state(new BatchRef(REF), item));
    }

    private static List<String> acts(int item) {
        return DATABASES.inTransaction(
                ORGANISATION,
                () -> model.journey(new BatchRef(REF), item).stream()
                        .map(ItemJourneyStep::act)
                        .toList());
    }

    private static boolean recalled(int item) {
        return DATABASES.inTransaction(
                ORGANISATION,
                () -> !model.recalls(new ProductId(PRODUCT), new BatchRef(REF), item)
                        .isEmpty());
    }

    private static long height() {
        return DATABASES.inTransaction(ORGANISATION, () -> model.cursor().height());
    }
}
