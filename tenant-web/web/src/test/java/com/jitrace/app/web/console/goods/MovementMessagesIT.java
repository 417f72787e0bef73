package com.jitrace.app.web.console.goods;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestConsole;
import com.jitrace.app.web.testing.TestFacesMessages;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the page of goods offers and says. */
class MovementMessagesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Second thoughts");

    private final Batch tea = BRAND.released(BRAND.product("Tea"), 4);

    @Test
    void onlyMovementsAreOfferedToBeTakenBack() {
        long sale = BRAND.user
                .record("sales", tea.items(0, 0).in("CN-GD"))
                .getJsonArray("submissions")
                .getInt(0);
        BRAND.user.record("packings", tea.items(1, 2));
        BRAND.approved("recalls", tea.items(3, 3).and("reason", "Mould").and("remedy", "Return it"));
        BRAND.product("Coffee");

        Body partner = Body.of("name", "Kiosk").and("preset", "DISTRIBUTOR").and("places", List.of("CN"));
        Batch more = BRAND.released(tea.product(), 2);
        BRAND.admin.record(
                "shipments",
                more.all().and("to", BRAND.admin.record("tiers", partner).getString("party")));
        BRAND.user.record("partner-sales", more.items(0, 0).in("CN-GD"));
        int mistake = BRAND.user
                .record("partner-returns", more.items(1, 1))
                .getJsonArray("submissions")
                .getInt(0);
        BRAND.user.record("corrections", Body.of("submission", mistake));
        IntStream.range(0, 12).forEach(number -> BRAND.product("Later " + number));

        List<RecordedGoodsWording.Choice> offered =
                TestConsole.at(BRAND, "goods.xhtml", APPLICATION.the(RecordedGoodsWording.class)::correctable);

        assertThat(offered)
                .map(choice -> choice.label().replaceFirst(" · Tea.*", ""))
                .startsWith("Sold by a dealer · Kiosk", "Shipped · → Kiosk", "Released for sale", "Sold");
        assertThat(offered.get(3).id()).isEqualTo(sale);
    }

    @Test
    void aFutureDayIsRefusedWithoutTheNameOfItsField() {
        String tomorrow = APPLICATION.clock().instant().plus(Duration.ofDays(1)).toString();
        String code = BRAND.user
                .post("sales", tea.items(0, 0).in("CN-GD").and("at", tomorrow))
                .faults()
                .getFirst();
        RecordingResult refused =
                new RecordingResult.NotRecorded(List.of(new MovementRefusal(MovementRefusal.TIME, code)));

        assertThat(TestConsole.at(
                        BRAND,
                        "goods.xhtml",
                        () -> TestFacesMessages.of(() ->
                                APPLICATION.the(MovementResultMessages.class).tell("goods", "sell", refused))))
                .containsExactly(Texts.in(Language.ENGLISH).say(code));
    }
}
