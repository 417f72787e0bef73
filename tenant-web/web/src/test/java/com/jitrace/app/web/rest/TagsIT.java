package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.testing.SimulatedTag;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A brand has tags encoded, and consumers tap them and their copies. */
class TagsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Tagging");
    private static final String WINE = BRAND.product("Wine");

    private final Batch wine = BRAND.released(WINE, 3);
    private final String job = BRAND.approve(
            BRAND.user.post("tags", wine.items(0, 1)).expect(202).object().getString("approval"));
    private final String link = BRAND.user
            .post("exports/" + job + "/links", Body.EMPTY)
            .expect(201)
            .object()
            .getString("href")
            .replace("/api/v1/", "");
    private final List<String> rows =
            BRAND.user.get(link).expect(200).text().lines().skip(1).toList();
    private final SimulatedTag tag = new SimulatedTag(rows.getFirst(), 1);

    /** The state at the item's own place, and the last reason. */
    private static String opened(String address) {
        JsonObject verdict = BRAND.user.read(address.replace("/01/", "items/").replace("/21/", "/") + "&region=FR-GES");
        JsonObject reason = Reply.rows(verdict, "reasons").getLast();
        return (verdict.getString("state") + " " + reason.getString("id") + " " + reason.getString("argument")).strip();
    }

    private String scanned(int item) {
        return opened("/01/" + wine.gtin() + "/21/" + wine.code(item) + "?lang=en");
    }

    private String alerts() {
        APPLICATION.settleAndPublish();
        return BRAND.admin.list("alerts").stream()
                .map(JsonObject::toString)
                .filter(alert -> alert.contains(wine.ref()))
                .collect(Collectors.joining());
    }

    @Test
    void onlyAFreshTapIsGreenAndAReusedOneIsTold() {
        assertThat(scanned(0)).isEqualTo("OPEN tag.none");
        assertThat(scanned(2)).isEqualTo("MATCH history.quiet");
        String unopened = tag.tap();
        String second = tag.tap();
        assertThat(opened(second)).isEqualTo("MATCH tag.fresh 2");
        assertThat(opened(second)).isEqualTo("REPEATED tag.reused 2");
        assertThat(alerts()).as("a browser's retry").isEmpty();
        for (int i = 0; i < 4; i++) {
            assertThat(opened(unopened)).isEqualTo("REPEATED tag.reused 1");
        }
        assertThat(alerts()).contains("TAG", "WEAK", "used up: 1.", "highest counter of the tag is 2");
        assertThat(opened(tag.tap())).as("the true tag").isEqualTo("MATCH tag.fresh 3");
    }

    @Test
    void oneNetworkThatReusesALinkForHoursTakesGreenFromNobodyElse() {
        String saved = tag.tap();
        opened(saved);
        for (int hour = 0; hour < 3; hour++) {
            APPLICATION.clock().move(Duration.ofHours(1));
            opened(saved);
        }

        APPLICATION.certify();
        APPLICATION.the(Projector.class).round();

        assertThat(alerts()).contains("WEAK");
        assertThat(opened(tag.tap())).isEqualTo("MATCH tag.fresh 2");

        for (String address : List.of("192.0.2.1", "198.51.100.1")) {
            APPLICATION.clock().move(Duration.ofHours(1));
            redeem(saved, new CheckVisitorData(address, "Mozilla/5.0", true));
        }
        assertThat(alerts()).as("after two other networks").contains("MEDIUM", "used up: 3.");
    }

    /** The receipt, which begins with the result. */
    private String redeem(String tap, CheckVisitorData visit) {
        return APPLICATION
                .the(VerdictService.class)
                .redeemTap(
                        wine.code(0),
                        tap.replaceFirst(".*[?&]e=(\\w+).*", "$1"),
                        tap.replaceFirst(".*[?&]c=(\\w+).*", "$1"),
                        visit);
    }

    @Test
    void onlyTheSameBrowserMayRepeatItsNewestTapAndOnlyForAMinute() {
        CheckVisitorData buyer = new CheckVisitorData("192.0.2.1", "Mozilla/5.0 (iPhone)", true);
        String older = tag.tap();
        String newest = tag.tap();
        assertThat(redeem(older, buyer)).startsWith("FRESH");
        assertThat(redeem(newest, buyer)).startsWith("FRESH");

        APPLICATION.clock().move(Duration.ofSeconds(31));
        // two browsers share a hash once in 65,536 times
        assertThat(Stream.of("192.0.2.2", "192.0.2.3")
                        .map(address -> new CheckVisitorData(address, buyer.userAgent(), true)))
                .anyMatch(neighbour -> redeem(newest, neighbour).startsWith("REUSED"));
        assertThat(Stream.of("Mozilla/5.0 (Linux)", "Opera/9")
                        .map(agent -> new CheckVisitorData(buyer.address(), agent, true)))
                .anyMatch(other -> redeem(newest, other).startsWith("REUSED"));
        assertThat(redeem(newest, buyer)).startsWith("FRESH");
        assertThat(alerts()).isEmpty();
        assertThat(redeem(older, buyer)).startsWith("REUSED");

        APPLICATION.clock().move(Duration.ofSeconds(30));
        assertThat(redeem(newest, buyer)).startsWith("REUSED");
    }

    @Test
    void ofEqualTapsAtOnceOneIsFresh() {
        String address = tag.tap();
        try (ExecutorService phones = Executors.newFixedThreadPool(4)) {
            List<CompletableFuture<String>> answers = Stream.generate(
                            () -> CompletableFuture.supplyAsync(() -> opened(address), phones))
                    .limit(4)
                    .toList();
            assertThat(answers)
                    .map(CompletableFuture::join)
                    .containsOnlyOnce("MATCH tag.fresh 1")
                    .containsOnly("MATCH tag.fresh 1", "REPEATED tag.reused 1");
        }
    }

    @Test
    void aForeignTagCollectedLinksAndASecondChipMakeTheAlertStronger() {
        assertThat(opened(new SimulatedTag(rows.get(1), 2).tap().replace(wine.code(1), wine.code(0))))
                .isEqualTo("REPEATED tag.invalid");
        assertThat(alerts()).contains("WEAK", "wrong signature: 1.");
        IntStream.range(0, 300).forEach(read -> tag.tap());
        assertThat(opened(tag.tap())).isEqualTo("MATCH tag.fresh 301");
        assertThat(alerts()).contains("MEDIUM", "skipped 300 reads");
        assertThat(opened(new SimulatedTag(rows.getFirst(), 3).tap())).isEqualTo("REPEATED tag.several-chips 1");
        assertThat(alerts()).contains("STRONG");
        BRAND.admin
                .post(
                        "marks",
                        Body.of("item", wine.code(0)).and("mark", "EXPLAINED").and("words", "Tag replaced"))
                .expect(204);
        assertThat(opened(tag.tap())).isEqualTo("MATCH tag.fresh 302");
    }

    @Test
    void aFreshTapHidesNeitherASaleNorARecall() {
        BRAND.admin.record("sales", wine.items(0, 0).in("FR-GES"));
        assertThat(opened(tag.tap())).isEqualTo("SOLD tag.fresh 1");
        BRAND.approved("recalls", wine.all().and("reason", "Glass").and("remedy", "Return it"));
        assertThat(opened(tag.tap())).isEqualTo("RECALLED tag.fresh 2");
    }

    @Test
    void theFileIsSecretAndOnlyItsBrandWithdrawsTheTags() {
        BRAND.user.get(link).expect(404);
        BRAND.user.get("jobs/" + job + "/result").expect(404);
        assertThat(BRAND.user.post("tags", wine.items(0, 3)).faults()).containsExactly("capture.range");
        ApiClient stranger = TestBrand.shared().admin;
        assertThat(stranger.post("tags", wine.all()).faults()).containsExactly("capture.unknown-batch");
        stranger.send("DELETE", "tags/" + job).expect(404);
        assertThat(opened(tag.tap())).isEqualTo("MATCH tag.fresh 1");
        BRAND.admin.send("DELETE", "tags/" + job).expect(204);
        assertThat(opened(tag.tap())).isEqualTo("MATCH history.quiet");
        assertThat(BRAND.user.list("tags"))
                .filteredOn(row -> row.getBoolean("withdrawn") && row.toString().contains(wine.ref()))
                .map(row -> row.getInt("tapped"))
                .containsExactly(1);
    }

    @Test
    void aWithdrawalBeatsAWiderOlderFileButNotALaterOne() {
        Supplier<String> replacement = () -> BRAND.approve(
                BRAND.user.post("tags", wine.items(0, 0)).expect(202).object().getString("approval"));
        BRAND.admin.send("DELETE", "tags/" + replacement.get()).expect(204);
        assertThat(opened(tag.tap())).isEqualTo("MATCH history.quiet");
        assertThat(opened(new SimulatedTag(rows.getLast(), 2).tap())).contains("tag.fresh");
        assertThat(replacement.get()).isNotEmpty();
        assertThat(opened(tag.tap())).contains("tag.fresh");
    }
}
