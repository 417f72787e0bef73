package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.TestReadModels;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemRunBuffer;
import com.jitrace.app.sync.readmodel.ItemRunTable;
import com.jitrace.app.sync.readmodel.ItemRunTableRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A sale of thousands of items that do not follow each other is one entry with thousands of ranges; each read model has to work through it. */
class ScatteredItemsTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final ReadModelQueries MODEL = APPLICATION.the(ReadModelQueries.class);
    private static final OrganisationId ORGANISATION =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final String BRAND = "b".repeat(32);
    private static final String STRANGER = "9".repeat(32);
    private static final String PRODUCT = "e".repeat(32);
    private static final String HASH = "1".repeat(64);
    private static final String REF = "7F3KQ";
    private static final int SOLD = ChainLimits.ENTRY_RANGES_MAX;
    private static final int STATEMENTS_MAX = 150;

    private long height;
    private long leaves;

    @BeforeEach
    void empty() {
        TestReadModels.empty(ORGANISATION);
    }

    @Test
    void eachSecondItemIsSoldWithFewStatements() {
        ChainVisibility seller = new ChainVisibility(Set.of(new PartyId(BRAND)), Set.of(new PartyId(BRAND)), Set.of());
        assertThat(statementsOfTheSale(seller)).isLessThan(STATEMENTS_MAX);
        List<ItemStateRun> runs = runs();
        assertThat(runs).hasSize(2 * SOLD);
        for (ItemStateRun run : runs) {
            assertThat(run.count()).isEqualTo(1);
            assertThat(run.state().status()).isEqualTo(run.first() % 2 == 0 ? ItemState.SOLD : ItemState.RELEASED);
        }
        List<ItemJourneyStep> journey =
                DATABASES.inTransaction(ORGANISATION, () -> MODEL.journey(new BatchRef(REF), 2 * SOLD - 2));
        assertThat(journey).extracting(ItemJourneyStep::act).containsExactly("release", "sell");
    }

    @Test
    void salesOfManyProductsNeedNoMoreStatementsThanThoseOfTwo() {
        ChainVisibility seller = new ChainVisibility(Set.of(new PartyId(BRAND)), Set.of(new PartyId(BRAND)), Set.of());
        List<String> refs =
                IntStream.range(10, 40).mapToObj(number -> "MAN" + number).toList();
        write(seller, new ProductStatement(PRODUCT, Optional.empty(), Optional.empty(), HASH));
        refs.forEach(ref -> write(seller, new IssueCodesStatement(ref, BRAND, 100, "8".repeat(32), PRODUCT, HASH)));
        write(seller, new ReleaseStatement(ofEach(refs, 0, 99), Optional.empty(), EventDetails.none()));
        EventDetails shop = EventDetails.none().withPlace(EventPlace.of("FR-ARA"));
        write(seller, new SellStatement(ofEach(refs, 50, 50), shop));

        long ofTwo = write(seller, new SellStatement(ofEach(refs.subList(0, 2), 51, 51), shop));
        long ofMany = write(seller, new SellStatement(ofEach(refs.subList(2, 30), 51, 51), shop));

        assertThat(ofMany).isLessThanOrEqualTo(ofTwo);
        for (String ref : refs) {
            List<ItemStateRun> runs = DATABASES.inTransaction(ORGANISATION, () -> MODEL.runs(new BatchRef(ref)));
            assertThat(runs).extracting(ItemStateRun::count).containsExactly(50, 2, 48);
        }
    }

    private static EventGoods ofEach(List<String> refs, int first, int last) {
        return new EventGoods.Loose(refs.stream()
                .map(ref -> new BatchItems(ref, IndexRanges.of(first, last)))
                .toList());
    }

    @Test
    void anOrganisationThatMayNotSeeTheItemsHasNearlyNoWork() {
        assertThat(statementsOfTheSale(new ChainVisibility(Set.of(new PartyId(STRANGER)), Set.of(), Set.of())))
                .isLessThan(10);
        assertThat(runs()).isEmpty();
    }

    @Test
    void itemsNearAndFarGetWhatTheyWouldGetOneByOne() {
        Random random = new Random(3);
        String[] holders = new String[4_000];
        for (int round = 0; round < 30; round++) {
            String who = "p" + random.nextInt(3);
            int step = 1 << random.nextInt(11);
            List<IndexSpan> spans = new ArrayList<>();
            for (int i = random.nextInt(step); i < holders.length; i += 2 + random.nextInt(step)) {
                holders[i] = who;
                spans.add(new IndexSpan(i, i));
            }
            DATABASES.inTransaction(ORGANISATION, () -> {
                ItemRunBuffer runs =
                        APPLICATION.the(ItemRunTableRepository.class).buffer(ItemRunTable.READ_MODEL);
                runs.preload(new BatchRef(REF), spans);
                spans.forEach(
                        span -> runs.change(new BatchRef(REF), span, state -> state.withCustodian(new PartyId(who))));
                runs.flush();
                return true;
            });
        }
        String[] stored = new String[holders.length];
        runs().forEach(run -> Arrays.fill(
                stored, run.first(), run.last() + 1, run.state().custodian().value()));
        assertThat(stored).isEqualTo(holders);
        assertThat(runs()).as("equal neighbours in one row").hasSize(changesOf(holders));
    }

    @Test
    void runsAreFoundAlthoughAnotherReadModelHasOtherOnes() {
        List<IndexSpan> asked = IntStream.rangeClosed(1, 20)
                .mapToObj(i -> new IndexSpan(50 * i, 50 * i))
                .toList();
        for (List<IndexSpan> held : List.of(asked, List.of(new IndexSpan(0, 2_000)))) {
            empty();
            DATABASES.inTransaction(ORGANISATION, () -> {
                ItemRunBuffer written =
                        APPLICATION.the(ItemRunTableRepository.class).buffer(ItemRunTable.READ_MODEL);
                held.forEach(span -> written.change(
                        new BatchRef("0THER"),
                        new IndexSpan(Math.max(0, span.first() - 5), span.last()),
                        state -> state.withCustodian(new PartyId(BRAND))));
                written.flush();

                ItemRunBuffer read =
                        APPLICATION.the(ItemRunTableRepository.class).buffer(ItemRunTable.READ_MODEL);
                read.preload(new BatchRef("0THER"), asked);
                return assertThat(asked)
                        .flatMap(span -> read.within(new BatchRef("0THER"), span))
                        .extracting(run -> run.state().custodian())
                        .hasSameSizeAs(asked)
                        .containsOnly(new PartyId(BRAND));
            });
        }
    }

    private static int changesOf(String[] holders) {
        int runs = 0;
        for (int i = 0; i < holders.length; i++) {
            if (holders[i] != null && (i == 0 || !holders[i].equals(holders[i - 1]))) {
                runs++;
            }
        }
        return runs;
    }

    private static List<ItemStateRun> runs() {
        return DATABASES.inTransaction(ORGANISATION, () -> MODEL.runs(new BatchRef(REF)));
    }

    private long statementsOfTheSale(ChainVisibility slice) {
        write(slice, new ProductStatement(PRODUCT, Optional.empty(), Optional.empty(), HASH));
        write(slice, new IssueCodesStatement(REF, BRAND, 2 * SOLD, "8".repeat(32), PRODUCT, HASH));
        write(
                slice,
                new ReleaseStatement(
                        EventGoods.items(REF, IndexRanges.of(0, 2 * SOLD - 1)), Optional.empty(), EventDetails.none()));
        List<IndexRanges.Range> each = IntStream.range(0, SOLD)
                .mapToObj(i -> new IndexRanges.Range(2 * i, 2 * i))
                .toList();
        EventGoods items = new EventGoods.Loose(List.of(new BatchItems(REF, new IndexRanges(each))));
        return write(slice, new SellStatement(items, EventDetails.none().withPlace(EventPlace.of("FR-ARA"))));
    }

    /** Writes a block with one statement; returns the number of SQL statements. */
    private long write(ChainVisibility slice, Statement statement) {
        height++;
        SignedBatch batch = new BatchSigner(HASH, BRAND, BRAND, SecretKey.ofSeed(new byte[32]))
                .sign(String.format("%032x", height), 1_000, List.of(statement));
        List<byte[]> bytes = new ArrayList<>(List.of(batch.leaf()));
        bytes.addAll(batch.entries());
        bytes.add(new byte[] {0}); // in place of the block leaf, which the projection does not read
        CertifiedBlock block = new CertifiedBlock(height, 1_000 * height, leaves, bytes, "");
        leaves += bytes.size();
        return APPLICATION
                .count(() -> DATABASES.inTransaction(
                        ORGANISATION,
                        () -> APPLICATION
                                .the(BlockProjector.Factory.class)
                                .create(MODEL, slice, BlockEntrySlice.whole(block), new SaleTimes(Map.of()))
                                .write()))
                .statements();
    }
}
