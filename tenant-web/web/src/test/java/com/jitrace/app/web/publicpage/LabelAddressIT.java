package com.jitrace.app.web.publicpage;

import static com.jitrace.app.web.testing.ApiClient.VISITOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;

/** A label's own address gives a program the answers of the REST resource, and a browser the journey of its own item. */
class LabelAddressIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();

    /** So many items share their steps in the cache of journeys. */
    private static final int BOTTLES = 300;

    private final Batch bottles = BRAND.released(BRAND.product("Wine"), BOTTLES);

    @Test
    void aProgramGetsTheVerdictOfTheResource() {
        String query = "region=DE-HH&lang=zh-CN";
        Reply atLabel =
                VISITOR.get(label(bottles.code(0)) + "?format=json&" + query).expect(200);
        Reply ofResource = VISITOR.get("items/" + bottles.gtin() + "/" + bottles.code(0) + "?" + query);

        assertThat(atLabel.header("Content-Type")).isEqualTo("application/json");
        assertThat(apartFromChecks(atLabel)).containsKeys("place", "proof").isEqualTo(apartFromChecks(ofResource));
        assertThat(VISITOR.read("/01/" + "0".repeat(14) + "/21/" + bottles.code(0) + "?format=json")
                        .getString("state"))
                .as("zeros stand for no GTIN")
                .isEqualTo("OPEN");
    }

    @Test
    void aWrongPlaceAndTooManyGuessesAreRefusedAsProblems() {
        assertThat(VISITOR.get(label(bottles.code(0)) + "?format=json&region=Hamburg")
                        .problem(400))
                .isEqualTo("REGION");
        try {
            Reply last = IntStream.range(10, 22)
                    .mapToObj(number -> Code.withCheck("Y".repeat(Code.LENGTH - 3) + number))
                    .map(guess -> VISITOR.get(label(guess.value()) + "?format=json"))
                    .toList()
                    .getLast();

            assertThat(last.problem(429)).isEqualTo("GUESSES");
            assertThat(last.header("X-JiTrace-Work")).isNotEmpty();
        } finally {
            // ends the limiter's window for the other tests
            APPLICATION.clock().move(Duration.ofMinutes(11));
        }
    }

    @Test
    void neighboursShareTheirJourneyOnlyInOneLanguageAndUntilOneIsSold() {
        String before = journey(0, "lang=en");
        assertThat(journey(1, "lang=en")).isEqualTo(before).contains("Its journey");
        assertThat(journey(1, "lang=zh-CN")).isNotEmpty().doesNotContain("Its journey");
        assertThat(journey(1, "lang=en&region=IT-25")).contains("Lombardy");
        VerdictService verdictService = APPLICATION.the(VerdictService.class);
        assertThat(verdictService.verify(bottles.code(2)).journeyAlone())
                .as("the key under which the journey is rendered once")
                .isEqualTo(verdictService.verify(bottles.code(3)).journeyAlone());

        BRAND.user.record(
                "sales", Body.of("codes", List.of(bottles.code(1))).in("FR-ARA").and("city", "Lyon"));

        assertThat(journey(1, "lang=en")).contains("Lyon");
        assertThat(journey(0, "lang=en")).isEqualTo(before);
    }

    private String label(String code) {
        return "/01/" + bottles.gtin() + "/21/" + code;
    }

    private String journey(int bottle, String query) {
        Reply page = VISITOR.with("Accept", "text/html").get(label(bottles.code(bottle)) + "?" + query);
        return Jsoup.parse(page.expect(200).text()).select("#journey").text();
    }

    /** The first of two checks may be counted before the second is answered. */
    private static Map<String, JsonValue> apartFromChecks(Reply verdict) {
        Map<String, JsonValue> members = new HashMap<>(verdict.object());
        members.remove("checks");
        return members;
    }
}
