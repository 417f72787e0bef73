package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Question;
import com.jitrace.acceptance.load.Tills;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Short rounds of sales and checks on one running version, for {@link BesideReleaseIT}. */
final class ComparedLoad {
    private static final int WARM_UP_SECONDS = Integer.getInteger("jitrace.load.warm", 30);
    private static final int ROUND_SECONDS = Integer.getInteger("jitrace.load.closed", 3);
    private static final int SOLD_ITEMS_PER_SECOND_MAX = 2_000;
    private static final int ASKED_ITEMS_PER_TURN = 12_000;

    /** Final sales a second, with an idempotency key and without. */
    record Sales(double keyed, double plain) {}

    /** Answers a second. */
    record Checks(double verdicts, double pages) {}

    private final ComparedVersion version;
    private final MeasuredProduct product;
    private final String gtin;
    private final Iterator<String> unasked;
    private final MeasuredShop shop;

    ComparedLoad(ComparedVersion version, MeasuredProduct product, int turns) throws IOException {
        this.version = version;
        this.product = product;
        IssuedCodes issued = new IssuedCodes(product.url());
        int asked = ASKED_ITEMS_PER_TURN * (turns + 1);
        List<String> codes =
                issued.inStock(asked + SOLD_ITEMS_PER_SECOND_MAX * (WARM_UP_SECONDS + 2 * turns * ROUND_SECONDS));
        this.gtin = issued.gtin();
        this.unasked = codes.subList(0, asked).iterator();
        this.shop = new MeasuredShop(codes.subList(asked, codes.size()));
    }

    void warmUpSales() throws InterruptedException {
        Tills keyed = shop.tills(product);
        keyed.withoutIdempotencyKeys().sell(SalesLoadIT.WARM_UP_TILLS, 1, Duration.ofSeconds(WARM_UP_SECONDS / 3));
        keyed.sell(SalesLoadIT.WARM_UP_TILLS, 1, Duration.ofSeconds(2L * WARM_UP_SECONDS / 3));
        product.awaitQuiet();
    }

    Sales sell() throws InterruptedException {
        Tills keyed = shop.tills(product);
        return new Sales(sell("with keys", keyed), sell("without keys", keyed.withoutIdempotencyKeys()));
    }

    private double sell(String kind, Tills tills) throws InterruptedException {
        return shop.round(version.root() + " " + kind, product, tills, 1, Duration.ofSeconds(ROUND_SECONDS))
                .perSecond();
    }

    void warmUpChecks() throws IOException, InterruptedException {
        check(WARM_UP_SECONDS / 3);
    }

    Checks check() throws IOException, InterruptedException {
        return check(1);
    }

    private Checks check(int warmUpSeconds) throws IOException, InterruptedException {
        Path questions = Files.write(version.home().resolve("questions"), nextQuestions());
        Map<String, String> measured = VerdictLoadIT.load(
                version.home(), product.url(), questions, warmUpSeconds, Math.max(1, ROUND_SECONDS / 3), 1);
        assertThat(measured).doesNotContainKey("fault");
        Checks checks = new Checks(
                Double.parseDouble(measured.getOrDefault("most.verdict", "NaN")),
                Double.parseDouble(measured.getOrDefault("most.page", "NaN")));
        MeasuredProduct.say("%s: verdicts %.0f/s, pages %.0f/s", version.root(), checks.verdicts(), checks.pages());
        product.awaitQuiet();
        return checks;
    }

    /** About items that nobody has checked, because only a device's first check of a code is counted and stored. */
    private List<String> nextQuestions() {
        List<String> lines = new ArrayList<>();
        for (int item = 0; item < ASKED_ITEMS_PER_TURN; item++) {
            String code = unasked.next();
            lines.add(new Question(
                            Question.Kind.VERDICT, "/api/v1/items/" + gtin + "/" + code, "\"state\":\"OPEN\"", code)
                    .line());
            lines.add(new Question(Question.Kind.PAGE, "/01/" + gtin + "/21/" + code, "data-state=\"OPEN\"", code)
                    .line());
        }
        Collections.shuffle(lines, new Random(1));
        return lines;
    }
}
