package com.jitrace.app.sync.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.Statement;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sales of many requests share a signed batch, and each keeps its own fate. */
@Tag("mysql")
class SharedBatchesTest {
    private final TestApplication application = TestApplication.running();
    private final Databases databases = application.the(Databases.class);
    private final Outbox outbox = application.the(Outbox.class);
    private final TestChannel channel = TestChannel.of("Shared");
    private final OrganisationId shop = channel.shop().id();

    @BeforeEach
    void theShopHasTenItems() {
        channel.ship(channel.items(0, 9));
        channel.receive(channel.items(0, 9));
    }

    @Test
    void salesThatWaitTogetherAreEntriesOfOneBatch() {
        List<Long> sales = List.of(sell(1), sell(3), sell(5));
        application.settle();

        List<ChainEntryReference> entries =
                sales.stream().map(sale -> certified(sale).entry(0)).toList();
        assertThat(entries)
                .extracting(ChainEntryReference::batchId)
                .containsOnly(entries.getFirst().batchId());
        assertThat(entries).extracting(ChainEntryReference::place).containsExactly(0, 1, 2);
    }

    @Test
    void aRefusedSaleTakesNoOtherWithIt() {
        List<Long> sales = List.of(sell(1), sell(3), sell(50), sell(5), sell(51), sell(7));
        application.settle();

        assertThat(sales)
                .map(sale -> outbox.find(shop, sale).orElseThrow().state().name())
                .containsExactly("FINAL", "FINAL", "REFUSED", "FINAL", "REFUSED", "FINAL");
        assertThat(outbox.find(shop, sales.get(2)).orElseThrow().detail()).startsWith("entry 0:");
        assertThat(sold()).containsExactly(1, 3, 5, 7);
    }

    @Test
    void aReturnDoesNotOvertakeItsSaleInABatchThatIsRefused() {
        sell(1);
        sell(50);
        long back = decide(new ReturnStatement(goods(1), details()));
        application.settle();

        assertThat(outbox.find(shop, back).orElseThrow().state()).isEqualTo(OutboxMessage.State.FINAL);
        assertThat(sold()).isEmpty();
    }

    @Test
    void basketsOfSeveralProductsShareABatchWithSingleSales() {
        String other = anotherBatchInStock();
        List<Long> sales = List.of(sellBasket(1, other, 2), sell(3), sellBasket(5, other, 5));
        application.settle();

        assertThat(sales).map(sale -> certified(sale).firstEntry()).containsExactly(0, 1, 2);
        assertThat(sold()).containsExactly(1, 3, 5);
    }

    @Test
    void aPendingBasketIsFoundByEachOfItsItemsAndNotByOtherGoods() {
        String other = anotherBatchInStock();
        sellBasket(1, other, 3);
        sellBasket(7, other, 7);

        List<Integer> found = List.of(
                pending(channel.ref(), 1),
                pending(other, 3),
                pending(other, 7),
                pending(other, 5),
                pending("0THER", 1));
        application.settle();

        assertThat(found).containsExactly(1, 1, 1, 0, 0);
    }

    private String anotherBatchInStock() {
        TestChannel other = TestChannel.of("Shared too");
        other.ship(other.items(0, 9));
        other.receive(other.items(0, 9));
        return other.ref();
    }

    private long sellBasket(int item, String otherRef, int otherItem) {
        GoodsSelection.OfRanges basket = new GoodsSelection.OfRanges(List.of(
                channel.items(item, item), new GoodsSelection.Range(new BatchRef(otherRef), otherItem, otherItem)));
        return decide(new SellStatement(new EventGoods.Loose(basket.items()), details()));
    }

    private int pending(String ref, int item) {
        List<BatchItems> asked = List.of(new BatchItems(ref, IndexRanges.of(item, item)));
        return databases.readOnly(shop, () -> outbox.onTheirWay(asked)).size();
    }

    private long sell(int item) {
        return decide(new SellStatement(goods(item), details()));
    }

    private EventDetails details() {
        String auth = databases
                .inTransaction(shop, application.the(ReadModelQueries.class)::authorisations)
                .getFirst()
                .id();
        return EventDetails.none().withAuth(auth).withPlace(EventPlace.of("DE-HH"));
    }

    private EventGoods goods(int item) {
        return EventGoods.items(channel.ref(), IndexRanges.of(item, item));
    }

    /** Past the use case, which would not let a wrong sale reach the chain. */
    private long decide(Statement statement) {
        PartyId party = channel.shop().party(channel.brand());
        return databases.inTransaction(shop, () -> {
            OutboxMessage row = new OutboxMessage(
                    party,
                    statement.type(),
                    List.of(statement),
                    "",
                    application.clock().millis());
            return row.insert(application.the(OutboxRepository.class));
        });
    }

    private Outbox.Certified certified(long decision) {
        return databases.inTransaction(shop, () -> outbox.certified(decision)).orElseThrow();
    }

    private List<Integer> sold() {
        return databases
                .inTransaction(
                        channel.brand().id(),
                        () -> application.the(ReadModelQueries.class).runs(new BatchRef(channel.ref())))
                .stream()
                .filter(run -> run.state().status().equals(ItemState.SOLD))
                .map(ItemStateRun::first)
                .toList();
    }
}
