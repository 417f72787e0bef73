package com.jitrace.acceptance.packs;

import com.jitrace.pack.battery.BatteryPack;
import com.jitrace.pack.food.FoodPack;
import com.jitrace.pack.luxury.LuxuryPack;
import com.jitrace.pack.parts.PartsPack;
import com.jitrace.pack.pharma.PharmaPack;
import com.jitrace.pack.wine.WinePack;
import com.jitrace.spi.IndustryPack;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** The industry packs that come with JiTrace. */
final class ShippedPacks {
    private ShippedPacks() {}

    static List<Named<IndustryPack>> all() {
        return Stream.<IndustryPack>of(
                        new BatteryPack(),
                        new FoodPack(),
                        new LuxuryPack(),
                        new PartsPack(),
                        new PharmaPack(),
                        new WinePack())
                .map(pack -> Named.of(pack.id(), pack))
                .toList();
    }
}
