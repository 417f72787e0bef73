package com.jitrace.pack.pharma;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.testkit.FakePlatform;
import com.jitrace.testkit.IndustryPackContract;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PharmaPackTest extends IndustryPackContract {
    private final FakePlatform platform = FakePlatform.withExample(new PharmaPack());

    @Override
    protected IndustryPack pack() {
        return new PharmaPack();
    }

    @Test
    void aReleaseNeedsAnExpiryAndACertificate() {
        assertThat(platform.check("release")).isEmpty();
        assertThat(platform.lot(Map.of("certificate", "")).check("release"))
                .singleElement()
                .asString()
                .contains("WARN", "qualified person");
        assertThat(platform.withoutLot().check("release"))
                .singleElement()
                .asString()
                .contains("STOP", "expiry date");
    }

    @Test
    void anExcursionStopsSupplyUntilItIsAssessedButNotTheWayBack() {
        platform.record("release").by("Wholesaler").record("receive", Map.of("lowest", "2", "highest", "8"));
        assertThat(platform.check("sell")).isEmpty();
        platform.by("Pharmacy").record("receive", Map.of("lowest", "1.9"));
        assertThat(platform.notifications()).singleElement().asString().contains("1.9 °C is outside");
        assertThat(platform.check("sell")).singleElement().asString().contains("STOP", "quality assessment");
        assertThat(platform.to("Clinic").check("ship"))
                .singleElement()
                .asString()
                .contains("STOP");
        assertThat(platform.to("Wholesaler").check("ship")).isEmpty();
        assertThat(platform.by("Wholesaler").to("Pharmacy").check("ship"))
                .singleElement()
                .asString()
                .contains("STOP");
        assertThat(platform.reasons().getFirst()).startsWith("WARN This pack was outside");
        assertThat(platform.record("assess", Map.of("result", "fit", "basis", "S-1"))
                        .check("sell"))
                .isEmpty();
        assertThat(platform.record("log", Map.of("highest", "8.1")).check("sell"))
                .singleElement()
                .asString()
                .contains("STOP");
    }

    @Test
    void onlyTheBrandChangesARejection() {
        platform.by("Pharmacy").record("assess", Map.of("result", "unfit", "basis", "Frozen"));
        assertThat(platform.check("sell")).singleElement().asString().contains("STOP", "not fit");
        assertThat(platform.reasons().getFirst()).startsWith("STOP");
        assertThat(platform.check("assess", Map.of("result", "fit", "basis", "S-1")))
                .singleElement()
                .asString()
                .contains("STOP");
        assertThat(platform.by(FakePlatform.BRAND).check("assess", Map.of("result", "fit", "basis", "S-1")))
                .isEmpty();
    }

    @Test
    void dispensingIsUndoneWithinTenDaysAtTheSamePlace() {
        Map<String, String> kept = Map.of("handed-over", "no");
        platform.by("Pharmacy").in("DE-HH", "").record("sell").after(Duration.ofDays(10));
        assertThat(platform.check("return", kept)).isEmpty();
        assertThat(platform.check("return")).singleElement().asString().contains("WARN");
        assertThat(platform.check("return", Map.of("handed-over", "yes")))
                .singleElement()
                .asString()
                .contains("STOP", "patient");
        assertThat(platform.after(Duration.ofSeconds(1)).check("return", kept))
                .singleElement()
                .asString()
                .contains("STOP", "10");
        assertThat(platform.settings(Map.of("undo-days", "11")).check("return", kept))
                .isEmpty();
        assertThat(platform.in("DE-BY", "").check("return", kept))
                .singleElement()
                .asString()
                .contains("same place");
        assertThat(platform.in("DE-HH", "").by("Other").check("return", kept))
                .singleElement()
                .asString()
                .contains("same place");
    }

    @Test
    void aDecommissionedPackComesBackUnlessItIsForDestruction() {
        assertThat(platform.record("decommission", Map.of("reason", "free-sample"))
                        .check("sell"))
                .singleElement()
                .asString()
                .contains("STOP", "Free sample");
        assertThat(platform.reasons().getFirst()).startsWith("NOTE This pack is a free sample");
        assertThat(platform.check("decommission", Map.of("reason", "locked")))
                .singleElement()
                .asString()
                .contains("STOP");
        assertThat(platform.record("reactivate").check("sell")).isEmpty();
        assertThat(platform.record("decommission", Map.of("reason", "destruction"))
                        .check("reactivate"))
                .singleElement()
                .asString()
                .contains("STOP", "destruction");
        assertThat(platform.reasons().getFirst()).startsWith("STOP");
    }

    @Test
    void anExpiredRecalledOrStolenPackDoesNotComeBack() {
        Stream.<UnaryOperator<FakePlatform>>of(
                        pack -> pack.flag(ItemContext.Flag.RECALLED),
                        pack -> pack.flag(ItemContext.Flag.STOLEN),
                        pack -> pack.after(Duration.ofDays(3)))
                .map(change -> change.apply(FakePlatform.withExample(new PharmaPack())
                        .at(Instant.parse("2029-02-28T12:00:00Z"))
                        .record("decommission", Map.of("reason", "locked"))))
                .forEach(pack -> assertThat(pack.check("reactivate"))
                        .singleElement()
                        .asString()
                        .contains("STOP", "expired, recalled"));
    }

    @Test
    void temperaturesMustMakeSense() {
        assertThat(platform.check("log")).singleElement().asString().contains("STOP Enter");
        assertThat(platform.check("log", Map.of("lowest", "6", "highest", "3")))
                .singleElement()
                .asString()
                .contains("STOP", "Exchange");
        assertThat(pack().checkTogether(Map.of("storage-min", "8", "storage-max", "2")))
                .singleElement()
                .asString()
                .contains("range-reversed");
    }

    @Test
    void pageLabelAndReportNameTheMedicine() {
        assertThat(platform.sections()).contains("Package leaflet: https://pharma.example/insulin");
        assertThat(platform.labelLines()).contains("Store at 2 °C to 8 °C");
        assertThat(platform.product(Map.of("storage-min", "")).labelLines()).contains("Do not store above 8 °C");
        assertThat(platform.record("release")
                        .record("ship", Map.of("order", "PO-7"))
                        .report("transactions"))
                .hasSize(2)
                .last()
                .asString()
                .contains("PO-7", "L1 | March 1, 2029", "Brand | Shop");
    }
}
