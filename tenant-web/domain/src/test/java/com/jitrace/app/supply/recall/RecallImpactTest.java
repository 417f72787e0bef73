package com.jitrace.app.supply.recall;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.OpenedItem;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RecallImpactTest {
    private static final ItemState ISSUED = ItemState.UNTOLD.withStatus(ItemState.ISSUED);
    private static final ItemState AT_ANNA =
            ItemState.UNTOLD.withStatus(ItemState.RELEASED).withCustodian(new PartyId("anna"));

    @Test
    void everyItemIsCountedOnceWhereItIs() {
        RecallImpact effect = RecallImpact.NOTHING
                .and(new ItemStateRun(0, 9, ISSUED), new TreeMap<>())
                .and(new ItemStateRun(10, 29, AT_ANNA), new TreeMap<>())
                .and(new ItemStateRun(30, 34, AT_ANNA.withAddressee(new PartyId("bert"))), new TreeMap<>())
                .and(new ItemStateRun(35, 41, sold("DE-HH")), new TreeMap<>())
                .and(new ItemStateRun(42, 44, sold("FR-ARA")), new TreeMap<>())
                .and(new ItemStateRun(45, 46, sold("DE-HH")), new TreeMap<>())
                .and(new ItemStateRun(47, 47, AT_ANNA.withStatus(ItemState.CANCELLED)), new TreeMap<>())
                .and(new ItemStateRun(48, 50, ISSUED.withStatus(ItemState.CONSUMED)), new TreeMap<>());
        assertThat(effect.items()).isEqualTo(51);
        assertThat(effect.builtIn()).isEqualTo(3);
        assertThat(effect.notReleased()).isEqualTo(10);
        assertThat(effect.held()).isEqualTo(Map.of("anna", 20L));
        assertThat(effect.onTheWay()).isEqualTo(5);
        assertThat(effect.sold()).isEqualTo(Map.of("DE-HH", 9L, "FR-ARA", 3L));
        assertThat(effect.cancelled()).isEqualTo(1);
        assertThat(effect.notReleased()
                        + effect.heldItems()
                        + effect.onTheWay()
                        + effect.soldItems()
                        + effect.builtIn()
                        + effect.cancelled())
                .isEqualTo(effect.items());
    }

    @Test
    void anOpenedItemIsWithItsBuyer() {
        OpenedItem opened = new OpenedItem(new BatchRef("7F3KQ"), 3, 1, "CN-GD", new PartyId("anna"), false, "");
        RecallImpact effect =
                RecallImpact.NOTHING.and(new ItemStateRun(0, 9, AT_ANNA), new TreeMap<>(Map.of(3, opened)));
        assertThat(effect.held()).isEqualTo(Map.of("anna", 9L));
        assertThat(effect.sold()).isEqualTo(Map.of("CN-GD", 1L));
    }

    private static ItemState sold(String region) {
        return AT_ANNA.withStatus(ItemState.SOLD).withRegion(region);
    }
}
