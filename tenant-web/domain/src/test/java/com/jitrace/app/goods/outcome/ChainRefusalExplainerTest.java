package com.jitrace.app.goods.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.outcome.ChainRefusalExplainer.Finding;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChainRefusalExplainerTest {
    private static final String ID = "c".repeat(32);
    private static final List<Statement> STATEMENTS = List.of(
            new ShipStatement(EventGoods.items("T2B75", IndexRanges.of(12, 59)), ID, EventDetails.none()),
            new ReturnStatement(EventGoods.items("T2B75", IndexRanges.of(7, 7)), EventDetails.none()),
            new ShipStatement(EventGoods.unit(ID), ID, EventDetails.none()));

    @Test
    void theGoodsOfTheRefusedEntryAreNamedWithWhatWasFound() {
        assertThat(ChainRefusalExplainer.said("entry 0: an item is issued, not released", STATEMENTS))
                .contains(new ChainRefusalExplainer.Said(
                        Finding.ISSUED, ItemRangeOrUnit.items(new BatchRef("T2B75"), 12, 59), true));
        assertThat(ChainRefusalExplainer.said("entry 1: an item is released, not sold", STATEMENTS))
                .contains(new ChainRefusalExplainer.Said(
                        Finding.NOT_SOLD, ItemRangeOrUnit.items(new BatchRef("T2B75"), 7, 7), false));
        assertThat(ChainRefusalExplainer.said("entry 2: unit " + ID + " is inside another", STATEMENTS))
                .contains(new ChainRefusalExplainer.Said(Finding.PACKED, ItemRangeOrUnit.unit(ID), false));
    }

    @Test
    void whatIsNotAboutGoodsIsLeftToTheGeneralAdvice() {
        assertThat(ChainRefusalExplainer.said("entry 0: product x", STATEMENTS)).isEmpty();
        assertThat(ChainRefusalExplainer.said("entry 9: an item is issued, not released", STATEMENTS))
                .isEmpty();
        assertThat(ChainRefusalExplainer.said("signature", STATEMENTS)).isEmpty();
    }
}
