package com.jitrace.app.consumer.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.SellStatement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Uncertified statements must be reported for the items concerned, and for no others. */
class PendingStatementFinderTest {
    private static final String UNIT = "a".repeat(32);
    private static final String PRODUCT = "b".repeat(32);
    private static final String LOT = "c".repeat(32);

    private final PendingStatementFinder item =
            new PendingStatementFinder(new BatchRef("7F3KQ"), 12, new ProductId(PRODUCT), LOT, Set.of(UNIT));

    @Test
    void itemsAreMeantByTheirNames() {
        assertThat(item.among(List.of(
                        new ReleaseStatement(
                                EventGoods.items("7F3KQ", IndexRanges.of(0, 99)),
                                Optional.empty(),
                                EventDetails.none()),
                        new SellStatement(
                                EventGoods.items("7F3KQ", IndexRanges.of(13, 99)),
                                EventDetails.none().withPlace(EventPlace.of("DE-HH"))),
                        new SellStatement(
                                EventGoods.items("7F3KR", IndexRanges.of(0, 99)),
                                EventDetails.none().withPlace(EventPlace.of("DE-HH"))))))
                .containsExactly("release");
    }

    @Test
    void aUnitMeansWhatIsInIt() {
        assertThat(item.among(List.of(
                        new ReceiveStatement(EventGoods.unit(UNIT), EventDetails.none()),
                        new ReceiveStatement(EventGoods.unit("d".repeat(32)), EventDetails.none()))))
                .containsExactly("receive");
        assertThat(item.among(List.of(new PackGoodsStatement(
                        "e".repeat(32), PackingStatement.Contents.of(UNIT), EventDetails.none()))))
                .containsExactly("pack");
    }

    @Test
    void aRecallMeansEverythingInItsScope() {
        for (RecallScope scope : List.of(
                new RecallScope.OfProduct(PRODUCT),
                new RecallScope.OfBatch("7F3KQ"),
                new RecallScope.OfLot(LOT),
                new RecallScope.OfUnit(UNIT))) {
            assertThat(item.among(List.of(new RecallStatement(scope, Optional.empty(), Optional.empty()))))
                    .as(scope.toString())
                    .containsExactly("recall");
        }
        assertThat(item.among(List.of(
                        new RecallStatement(new RecallScope.OfBatch("7F3KR"), Optional.empty(), Optional.empty()),
                        new RecallStatement(
                                new RecallScope.OfProduct("f".repeat(32)), Optional.empty(), Optional.empty()))))
                .isEmpty();
    }
}
