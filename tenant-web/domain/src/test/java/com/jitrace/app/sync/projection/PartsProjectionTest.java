package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.TestReadModels;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UncodedPartStock;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CommissionStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.DisassembleStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.ReceiveStatement;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The projection of assemblies, disassemblies and counted parts, for organisations with different visibility. */
class PartsProjectionTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final OrganisationId ORGANISATION =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final String MAKER = "b".repeat(32);
    private static final String SUPPLIER = "c".repeat(32);
    private static final String OTHER_SUPPLIER = "d".repeat(32);
    private static final String GARAGE = "9".repeat(32);
    private static final String PART = "e".repeat(32);
    private static final String CAR = "f".repeat(32);
    private static final String LOT = "7".repeat(32);
    private static final String PARTS = "7F3KQ";
    private static final String CARS = "8F3KQ";
    private static final String HASH = "1".repeat(64);
    private static final EventDetails NOTHING = EventDetails.none();
    private static final ChainVisibility OF_THE_MAKER =
            new ChainVisibility(Set.of(new PartyId(MAKER)), Set.of(new PartyId(MAKER)), Set.of(SUPPLIER));
    private static final ChainVisibility OF_THE_SUPPLIER =
            new ChainVisibility(Set.of(new PartyId(SUPPLIER)), Set.of(new PartyId(MAKER)), Set.of());
    private static final ChainVisibility OF_THE_OTHER =
            new ChainVisibility(Set.of(new PartyId(OTHER_SUPPLIER)), Set.of(new PartyId(MAKER)), Set.of());
    private static final ChainVisibility OF_THE_GARAGE =
            new ChainVisibility(Set.of(new PartyId(GARAGE)), Set.of(new PartyId(MAKER)), Set.of());

    private static final ReadModelQueries model = APPLICATION.the(ReadModelQueries.class);

    private final List<CertifiedBlock> chain = new ArrayList<>();
    private long leaves;
    private int mostRows;

    /** Parts 0-19 and 30 counted ones of the supplier, three cars of the maker; 0-3 and 5 go into car 1, 4 into car 2. */
    @AfterEach
    void theSumsAreThoseOfTheRuns() throws IOException {
        SumsOfRuns.agree(ORGANISATION);
    }

    @BeforeEach
    void built() {
        TestReadModels.empty(ORGANISATION);
        block(
                MAKER,
                new ProductStatement(PART, Optional.empty(), Optional.empty(), HASH),
                new ProductStatement(CAR, Optional.empty(), Optional.empty(), HASH),
                new LotStatement(LOT, PART, Optional.empty()));
        block(
                MAKER,
                new IssueCodesStatement(PARTS, MAKER, 100, "8".repeat(32), PART, HASH),
                new IssueCodesStatement(CARS, MAKER, 10, "8".repeat(32), CAR, HASH));
        block(SUPPLIER, new CommissionStatement(items(PARTS, "0-19"), Optional.of(LOT), NOTHING));
        block(SUPPLIER, new ShipStatement(items(PARTS, "0-9"), MAKER, NOTHING));
        block(MAKER, new ReceiveStatement(items(PARTS, "0-9"), NOTHING));
        block(
                SUPPLIER,
                stock(CountedPartsStatement.Flow.IN, 30, ""),
                stock(CountedPartsStatement.Flow.OVER, 20, MAKER));
        block(MAKER, new CommissionStatement(items(CARS, "0-2"), Optional.empty(), NOTHING));
        block(MAKER, new AssembleStatement(car(1), parts("0-3,5", 8), NOTHING));
        block(MAKER, new AssembleStatement(car(2), parts("4", 2), NOTHING));
    }

    @Test
    @Tag("mysql")
    void theMakerSeesWhatIsInEveryItemAndWhereEveryCountedPartIs() {
        project(OF_THE_MAKER);
        assertThat(inCar(1)).containsExactly("7F3KQ 0-3", "7F3KQ 5-5");
        assertThat(inCar(2)).containsExactly("7F3KQ 4-4");
        assertThat(state(PARTS, 3).status()).isEqualTo(ItemState.CONSUMED);
        assertThat(state(PARTS, 3).custodian().value())
                .as("a part in an item is in nobody's hands")
                .isEmpty();
        assertThat(state(PARTS, 3).lot()).isEqualTo(LOT);
        assertThat(state(PARTS, 6).status()).isEqualTo(ItemState.RELEASED);
        assertThat(acts(PARTS, 3)).containsExactly("commission", "ship", "receive", "assemble");
        assertThat(acts(CARS, 1)).containsExactly("commission", "assemble");
        assertThat(balances()).isEqualTo(Map.of(SUPPLIER, 10L, MAKER, 10L, "8F3KQ/1", 8L, "8F3KQ/2", 2L));
        assertThat(runs(PARTS))
                .as("consumed neighbours are one row, whatever they are in")
                .contains("0-5 consumed");
    }

    @Test
    void whatComesOutAgainIsWrittenBesideWhatStays() {
        block(MAKER, new DisassembleStatement(car(1), parts("1-2", 3), NOTHING));
        block(MAKER, new AssembleStatement(car(2), parts("2", 0), NOTHING));
        project(OF_THE_MAKER);
        assertThat(inCar(1)).containsExactly("7F3KQ 0-0", "7F3KQ 1-2 out", "7F3KQ 3-3", "7F3KQ 5-5");
        assertThat(inCar(2)).containsExactly("7F3KQ 4-4", "7F3KQ 2-2");
        assertThat(state(PARTS, 1).status()).isEqualTo(ItemState.RELEASED);
        assertThat(state(PARTS, 1).custodian().value()).isEqualTo(MAKER);
        assertThat(state(PARTS, 2).status()).isEqualTo(ItemState.CONSUMED);
        assertThat(uses(2)).as("first in one, then in the other").containsExactly("8F3KQ/1 out", "8F3KQ/2");
        assertThat(balances()).containsEntry("8F3KQ/1", 5L).containsEntry(MAKER, 13L);
    }

    @Test
    void aSupplierIsToldOfItsOwnStockAndOfNothingThatIsDoneWithItsPartsLater() {
        project(OF_THE_SUPPLIER);
        assertThat(state(PARTS, 3).custodian().value()).isEqualTo(MAKER);
        assertThat(acts(PARTS, 3)).containsExactly("commission", "ship", "receive");
        assertThat(uses(3)).isEmpty();
        assertThat(balances()).isEqualTo(Map.of(SUPPLIER, 10L));
        again(OF_THE_OTHER);
        assertThat(state(PARTS, 3)).isEqualTo(ItemState.UNTOLD);
        assertThat(inCar(1)).isEmpty();
        assertThat(balances()).isEmpty();
    }

    @Test
    void whoTakesOutAPartOfWhichItWasNotToldKnowsThatItWasInside() {
        block(MAKER, new ShipStatement(items(CARS, "1"), GARAGE, NOTHING));
        block(GARAGE, new ReceiveStatement(items(CARS, "1"), NOTHING));
        block(GARAGE, new DisassembleStatement(car(1), parts("2-3", 8), NOTHING));
        project(OF_THE_GARAGE);
        assertThat(inCar(1)).containsExactly("7F3KQ 2-3 out");
        assertThat(state(PARTS, 2).custodian().value()).isEqualTo(GARAGE);
        assertThat(state(PARTS, 5)).isEqualTo(ItemState.UNTOLD);
        assertThat(balances()).isEqualTo(Map.of(GARAGE, 8L));
        again(OF_THE_MAKER);
        assertThat(inCar(1)).containsExactly("7F3KQ 0-1", "7F3KQ 2-3 out", "7F3KQ 5-5");
        assertThat(state(PARTS, 2).custodian().value()).isEqualTo(GARAGE);
    }

    /** A session that keeps all entities checks them at each query, so the time would grow with the square of the block's length. */
    @Test
    void theRowsOfABlockAreNotKeptInMindWhileTheRestIsWritten() {
        Statement[] single = IntStream.range(20, 80)
                .mapToObj(i -> new CommissionStatement(items(PARTS, String.valueOf(i)), Optional.empty(), NOTHING))
                .toArray(Statement[]::new);
        block(SUPPLIER, single);
        project(OF_THE_MAKER);
        assertThat(mostRows).isLessThan(10);
        assertThat(acts(PARTS, 79)).containsExactly("commission");
        assertThat(state(PARTS, 79).status()).isEqualTo(ItemState.RELEASED);
    }

    @Test
    @Tag("mysql")
    void theSameBlocksOnceMoreGiveTheSameRowsForEveryone() {
        block(MAKER, new DisassembleStatement(car(1), parts("1-2", 3), NOTHING));
        block(MAKER, stock(CountedPartsStatement.Flow.OUT, 5, ""));
        block(MAKER, new ShipStatement(items(CARS, "1"), GARAGE, NOTHING));
        for (ChainVisibility slice : List.of(OF_THE_MAKER, OF_THE_SUPPLIER, OF_THE_GARAGE)) {
            again(slice);
            String digest = DATABASES.inTransaction(ORGANISATION, APPLICATION.the(ProjectionRepository.class)::digest);
            TestReadModels.empty(ORGANISATION);
            assertThat(DATABASES.inTransaction(ORGANISATION, APPLICATION.the(ProjectionRepository.class)::digest))
                    .isNotEqualTo(digest);
            project(slice);
            assertThat(DATABASES.inTransaction(ORGANISATION, APPLICATION.the(ProjectionRepository.class)::digest))
                    .isEqualTo(digest);
        }
    }

    private void again(ChainVisibility slice) {
        TestReadModels.empty(ORGANISATION);
        project(slice);
    }

    private static ItemReference car(int index) {
        return new ItemReference(CARS, index);
    }

    private static EventGoods items(String ref, String ranges) {
        return EventGoods.items(ref, IndexRanges.parse(ranges));
    }

    private static AssemblyStatement.Parts parts(String ranges, long counted) {
        return new AssemblyStatement.Parts(
                List.of(new BatchItems(PARTS, IndexRanges.parse(ranges))),
                counted == 0 ? List.of() : List.of(new AssemblyStatement.Quantity(LOT, counted)));
    }

    private static CountedPartsStatement stock(CountedPartsStatement.Flow flow, long qty, String to) {
        return new CountedPartsStatement(LOT, flow, qty, to.isEmpty() ? Optional.empty() : Optional.of(to), NOTHING);
    }

    private void block(String author, Statement... statements) {
        String nonce = String.format("%032x", chain.size() + 1);
        SignedBatch batch = new BatchSigner(HASH, author, author, SecretKey.ofSeed(new byte[32]))
                .sign(nonce, 1_000, List.of(statements));
        List<byte[]> bytes = new ArrayList<>(List.of(batch.leaf()));
        bytes.addAll(batch.entries());
        bytes.add(new byte[] {0}); // in place of the block leaf, which the projection does not read
        long height = chain.size() + 1;
        chain.add(new CertifiedBlock(height, 1_000 * height, leaves, bytes, ""));
        leaves += bytes.size();
    }

    private void project(ChainVisibility slice) {
        chain.forEach(block -> TestSessions.inTransaction(ORGANISATION, session -> {
            APPLICATION
                    .the(BlockProjector.Factory.class)
                    .create(model, slice, BlockEntrySlice.whole(block), new SaleTimes(Map.of()))
                    .write();
            mostRows = Math.max(mostRows, session.getStatistics().getEntityCount());
            return true;
        }));
    }

    private static ItemState state(String ref, int item) {
        return DATABASES.inTransaction(ORGANISATION, () -> model.state(new BatchRef(ref), item));
    }

    private static List<String> runs(String ref) {
        return DATABASES.inTransaction(
                ORGANISATION,
                () -> model.runs(new BatchRef(ref)).stream()
                        .map(run -> run.first() + "-" + run.last() + " "
                                + run.state().status())
                        .toList());
    }

    private static List<String> inCar(int index) {
        return DATABASES.inTransaction(
                ORGANISATION,
                () -> APPLICATION.the(PartQueries.class).partsOf(new BatchRef(CARS), index, 100).stream()
                        .map(use -> use.ref() + " " + use.parts().first() + "-"
                                + use.parts().last() + (use.inside() ? "" : " out"))
                        .toList());
    }

    private static List<String> uses(int part) {
        return DATABASES.inTransaction(
                ORGANISATION,
                () ->
                        APPLICATION
                                .the(PartQueries.class)
                                .usesOf(new BatchRef(PARTS), new IndexSpan(part, part), 100)
                                .stream()
                                .sorted((one, other) ->
                                        Long.compare(one.in().leaf(), other.in().leaf()))
                                .map(use -> use.parentRef() + "/" + use.parentIndex() + (use.inside() ? "" : " out"))
                                .toList());
    }

    private static Map<String, Long> balances() {
        return DATABASES.inTransaction(
                ORGANISATION,
                () -> APPLICATION.the(PartQueries.class).stockOf(LOT, 100).stream()
                        .collect(Collectors.toMap(UncodedPartStock::holder, UncodedPartStock::qty)));
    }

    private static List<String> acts(String ref, int item) {
        return DATABASES.inTransaction(
                ORGANISATION,
                () -> model.journey(new BatchRef(ref), item).stream()
                        .map(ItemJourneyStep::act)
                        .toList());
    }
}
