package com.jitrace.app.web.rest.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Leaves steps out of a failed story for as long as it fails in the same place.
 *
 * @param teller tells many stories at once, which costs little more than one, and returns those that fail in that place
 */
record StoryShrinker(Function<List<Story>, Map<Story, Failure>> teller) {
    record Failure(Story story, Disagreement disagreement) {
        @Override
        public String toString() {
            return story + "  => " + disagreement;
        }
    }

    Failure shrink(Failure failure) {
        // each set of company-wide steps needs a company of its own, so first try without any
        Story whole = failure.story();
        Failure shortest = shortest(byProducts(whole.without(whole.calendar())))
                .or(() -> shortest(byProducts(whole)))
                .orElse(failure);
        for (Optional<Failure> next = shorter(shortest.story()); next.isPresent(); next = shorter(shortest.story())) {
            shortest = next.get();
        }
        return shortest;
    }

    /** The story itself, and its parts that concern only a few products. */
    private static List<Story> byProducts(Story story) {
        List<Set<Kind>> choices =
                new ArrayList<>(List.of(EnumSet.allOf(Kind.class), EnumSet.of(Kind.MOTOR, Kind.SHAFT, Kind.GEAR)));
        for (Kind one : Kind.values()) {
            Stream.of(Kind.values()).forEach(other -> choices.add(EnumSet.of(one, other)));
        }
        return choices.stream()
                .map(kinds -> story.without(story.steps().stream()
                        .filter(step -> !step.goods().stream().allMatch(item -> kinds.contains(item.kind())))
                        .toList()))
                .toList();
    }

    /** Finds each step that the failure does not need, and then leaves out as many of these together as it can. */
    private Optional<Failure> shorter(Story story) {
        Map<Story, Failure> failing = teller.apply(
                story.steps().stream().map(step -> story.without(List.of(step))).toList());
        List<Step> needless = story.steps().stream()
                .filter(step -> failing.containsKey(story.without(List.of(step))))
                .sorted(Comparator.comparing(step -> !step.act().isCompanyWide()))
                .toList();
        return shortest(IntStream.rangeClosed(2, needless.size())
                        .mapToObj(count -> story.without(needless.subList(0, count)))
                        .toList())
                .or(() -> shortest(failing));
    }

    private Optional<Failure> shortest(List<Story> candidates) {
        return shortest(teller.apply(candidates));
    }

    private static Optional<Failure> shortest(Map<Story, Failure> failing) {
        return failing.values().stream()
                .min(Comparator.comparingInt(one -> one.story().steps().size()));
    }
}
