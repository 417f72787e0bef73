package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.rules.Ratio;
import com.microsoft.playwright.Page;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** How soon an open page shows a change, how long harmful uploads take, and how fast a real photo reaches a slow phone. */
@Tag("benchmark")
class ConsoleSpeedIT {
    private static final int ROUNDS = 5;
    private static final int DIVERTED_BEFORE = 5;
    private static final double CHANGE_TO_POLL_MAX = 1.8;
    private static final double HARMFUL_TO_PHOTO_MAX = 0.3;

    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    private static BrandOffice office;

    @BeforeAll
    static void open() {
        office = new BrandOffice(site);
    }

    @AfterAll
    static void close() {
        office.close();
    }

    @Test
    void aShipmentAppearsOnTheOpenList() {
        String batch = office.stock(100);
        Page page = office.brandAt("goods?q=" + batch).page();
        double shown = medianMillis(round -> {
            office.ship(batch, round, round, site.partner());
            awaitText(page, "goods-items", String.valueOf(99 - round));
        });
        Ratio.atMost(
                "a shipment on the open list to the time between two polls",
                shown,
                pollMillis(page),
                CHANGE_TO_POLL_MAX);
    }

    @Test
    void anAlertAppearsOnTheOpenOverview() {
        BrandOffice.Goods goods = office.heldBy(site.partner(), DIVERTED_BEFORE + ROUNDS);
        IntStream.range(0, DIVERTED_BEFORE).forEach(index -> office.check(goods.link(index) + "?region=IT-25"));
        Page page = office.brandAt("home").page();
        double shown = medianMillis(round -> {
            office.check(goods.link(DIVERTED_BEFORE + round) + "?region=IT-25");
            awaitText(page, "alert", (DIVERTED_BEFORE + round + 1) + " items of");
        });
        Ratio.atMost(
                "an alert on the open overview to the time between two polls",
                shown,
                pollMillis(page),
                CHANGE_TO_POLL_MAX);
    }

    /** Looks at each frame; a locator would look only twice a second. */
    private static void awaitText(Page page, String id, String text) {
        page.evaluate("""
                ([id, text]) => new Promise(function look(seen, fail, begun = Date.now()) {
                  const all = [...document.querySelectorAll(`[data-testid=${id}]`)];
                  if (all.some(one => one.textContent.includes(text))) seen();
                  else if (Date.now() - begun > 60000) fail(new Error(`not shown: ${text}`));
                  else requestAnimationFrame(() => look(seen, fail, begun));
                })""", List.of(id, text));
    }

    private static double pollMillis(Page page) {
        return medianMillis(round -> page.waitForResponse("**/console/pulse", () -> {}));
    }

    @Test
    void aHarmfulUploadTakesLessTimeThanAPhoto() {
        byte[] halfAFilm = Uploads.half(Uploads.filmed(site.browser()));
        byte[] halfAMovie = Uploads.half(Uploads.movie(300_000));
        double photo = uploadMillis("pictures", Uploads.photo(), 201);
        List<Double> harmful = new ArrayList<>();
        for (byte[] file : List.of(Uploads.svg(), Uploads.html(), Uploads.enormous())) {
            harmful.add(uploadMillis("pictures", file, 415));
            harmful.add(uploadMillis("media", file, 415));
        }
        for (byte[] file : List.of(halfAFilm, halfAMovie)) {
            harmful.add(uploadMillis("pictures", file, 415));
            harmful.add(uploadMillis("media", file, 422));
        }
        harmful.add(uploadMillis("pictures", Uploads.finderPatterns(), 201));
        Ratio.atMost(
                "the slowest harmful upload to a photo of 9 megapixels",
                Collections.max(harmful),
                photo,
                HARMFUL_TO_PHOTO_MAX);
    }

    private static double uploadMillis(String resource, byte[] file, int status) {
        return medianMillis(round -> assertThat(office.program
                        .upload("/api/v1/" + resource, "image/jpeg", file)
                        .statusCode())
                .isEqualTo(status));
    }

    @Test
    void aRealPhotoReachesASlowPhoneInTime() {
        String photo = Makers.json(office.program.upload("/api/v1/pictures", "image/jpeg", Uploads.photo()), 201)
                .get("picture")
                .getAsString();
        JsonObject product = office.product(1);
        product.add("pictures", JsonParser.parseString("[\"" + photo + "\"]"));
        office.program.post("/api/v1/products", product.toString());
        new SlowPhone(site)
                .paintsInTime(
                        "a photo of 9 megapixels", office.goods(office.stock(1)).link(0));
    }

    private static double medianMillis(IntConsumer round) {
        double[] millis = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            long begun = System.nanoTime();
            round.accept(i);
            millis[i] = (System.nanoTime() - begun) / 1e6;
        }
        Arrays.sort(millis);
        return millis[ROUNDS / 2];
    }
}
