package com.jitrace.app.web.rest.lives;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.rest.lives.StoryShrinker.Failure;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The stories and their shrinking, without the product. */
class StoriesTest {
    private static final Disagreement SOLD = new Disagreement("SELL", "was accepted");

    private final List<Story> stories = Story.ofCompany(LivesOfGoodsIT.SEED, LivesOfGoodsIT.STORIES_PER_COMPANY);

    @Test
    void theSameSeedGivesTheSameStories() {
        assertThat(Story.ofCompany(LivesOfGoodsIT.SEED, stories.size())).isEqualTo(stories);
    }

    @Test
    void theStoriesOfAnOrdinaryBuildHaveEachActAndItsRefusals() {
        Set<Act> accepted = EnumSet.noneOf(Act.class);
        Set<Act> refused = EnumSet.noneOf(Act.class);
        Set<Door> ofRefusedSales = new HashSet<>();
        stories.forEach(story -> story.replay((books, step) -> {
            (books.allows(step) ? accepted : refused).add(step.act());
            if (step.act() == Act.SELL && !books.allows(step)) {
                ofRefusedSales.add(step.door());
            }
        }));

        assertThat(accepted).containsExactlyInAnyOrder(Act.values());
        assertThat(refused).contains(Act.RELEASE_AS_LOT, Act.BUILD, Act.SHIP, Act.SELL, Act.RECALL_CONTENTS);
        assertThat(ofRefusedSales).containsExactlyInAnyOrder(Door.values());
    }

    @Test
    void aFailureShrinksToTheStepsThatItNeeds() {
        Failure failure = sellingHeldChargers(stories).values().iterator().next();

        Story shortest = new StoryShrinker(StoriesTest::sellingHeldChargers)
                .shrink(failure)
                .story();

        assertThat(failure.story().steps()).hasSizeGreaterThan(Story.TURNS);
        assertThat(shortest.steps()).hasSizeLessThanOrEqualTo(5);
        assertThat(shortest.toString()).contains("releases", "holds", "sells", "(must be refused)");
    }

    /** Stands for a product that sells held chargers. */
    private static Map<Story, Failure> sellingHeldChargers(List<Story> stories) {
        Map<Story, Failure> failed = new LinkedHashMap<>();
        stories.forEach(story -> story.replay((books, step) -> {
            if (step.act() == Act.SELL
                    && books.goods(step).stream().anyMatch(item -> item.kind() == Kind.CHARGER && books.isHeld(item))) {
                failed.put(story, new Failure(story, SOLD));
            }
        }));
        return failed;
    }
}
