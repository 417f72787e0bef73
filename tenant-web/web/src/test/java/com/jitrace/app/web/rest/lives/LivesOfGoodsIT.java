package com.jitrace.app.web.rest.lives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.jitrace.app.web.rest.lives.StoryShrinker.Failure;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded stories of goods are told to the product and to plain books. The answer to each step, and each place that shows goods, must agree. */
@Tag("deep-app")
@Tag("always")
class LivesOfGoodsIT {
    static final long SEED = 17;
    static final int STORIES_PER_COMPANY = 25;
    private static final int COMPANIES = TestSize.of("lives.companies", 40, 8, 1);

    static LongStream seeds() {
        return LongStream.range(0, COMPANIES).map(company -> TestSeed.or(SEED) + company);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    // shrinking a failure takes several new companies
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void theProductAgreesWithTheBooks(long seed) {
        long begun = System.nanoTime();
        Telling telling = new Telling(Story.ofCompany(seed, STORIES_PER_COMPANY));
        Audit audit = new Audit(telling.company);
        Map<Story, Failure> failed = telling.failures(audit, place -> true);
        if (!failed.isEmpty()) {
            failWithAShortStory(seed, List.copyOf(failed.values()));
        }
        for (Kind kind : List.of(Kind.MOTOR, Kind.CHARGER)) {
            assertThat(Figures.shown(telling.company, kind))
                    .as("the figures for %s", kind)
                    .isEqualTo(Figures.inBooks(telling.lives, kind));
        }
        aSaleThatOnlyTheBooksHaveIsNoticed(telling.lives, audit);
        telling.company.brand.assertRebuildsTheSame();
        System.out.printf(
                "seed %d: %d stories agree with the books, in %.0f s%n",
                seed, STORIES_PER_COMPANY, (System.nanoTime() - begun) / 1e9);
    }

    private static void failWithAShortStory(long seed, List<Failure> failed) {
        failed.forEach(one -> System.out.printf("seed %d: %s%n", seed, one.disagreement()));
        Failure failure = failed.getFirst();
        System.out.printf("Shrinking this story:%n%s%n", failure);
        Failure shortest = new StoryShrinker(
                        stories -> tell(stories, failure.disagreement().place()))
                .shrink(failure);
        fail("%d stories disagree with the books (-Dseed=%d). One in short:%n%s", failed.size(), seed, shortest);
    }

    private static Map<Story, Failure> tell(List<Story> stories, String place) {
        Map<Story, Failure> failed = new LinkedHashMap<>();
        stories.stream()
                .distinct()
                .collect(Collectors.groupingBy(Story::calendar, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(ofOneCompany -> {
                    Telling telling = new Telling(ofOneCompany);
                    failed.putAll(telling.failures(new Audit(telling.company), place::equals));
                });
        return failed;
    }

    private static void aSaleThatOnlyTheBooksHaveIsNoticed(List<Life> lives, Audit audit) {
        for (Life life : lives) {
            for (ModelItem item : life.books.items(
                    item -> item.kind().isOwn() && item.isInStock() && !item.number.isEmpty() && !item.stolen)) {
                if (!life.books.isRecalled(item)) {
                    life.books.enter(new Step(0, Act.SELL, Door.REST, List.of(item.name), "", Party.NOBODY, false, 0));
                    assertThat(audit.of(life, place -> true).map(found -> Audit.Place.valueOf(found.place())))
                            .contains(
                                    Audit.Place.VERDICT,
                                    Audit.Place.ITEM_PAGE,
                                    Audit.Place.STOCK_LISTS,
                                    Audit.Place.LIST_OF_LOTS,
                                    Audit.Place.RECALL_PREVIEW,
                                    Audit.Place.EPCIS_QUERY,
                                    Audit.Place.EXPORTED_SITE);
                    return;
                }
            }
        }
        fail("no story has left an item in stock");
    }
}
