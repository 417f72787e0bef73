package com.jitrace.app.web.publicpage;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guides a consumer through the comparison of an item with the brand's pictures and signs, with two links at each step. The answers are neither sent
 * nor stored, because only the consumer can judge them.
 */
public final class ComparisonGuide {
    static final String SAME = "same";
    static final String DIFFERS = "differs";

    private static final Pattern STEP = Pattern.compile("[1-9][0-9]?");

    private final ItemPage page;
    private final String asked;

    ComparisonGuide(ItemPage page, String asked) {
        this.page = page;
        this.asked = asked;
    }

    /** Those of the item itself come first. */
    private List<ItemPage.Shown> pictures() {
        return Stream.concat(page.itemPictures().stream(), page.pictures().stream())
                .toList();
    }

    public int total() {
        return page.isComparable() ? pictures().size() + page.signs().size() : 0;
    }

    /** The present step, from 1; 0 when the comparison has not started. */
    public int step() {
        int number = STEP.matcher(asked).matches() ? Integer.parseInt(asked) : 0;
        return number <= total() ? number : 0;
    }

    /** "same" or "differs" at the end of the comparison, else "". */
    public String outcome() {
        return total() > 0 && List.of(SAME, DIFFERS).contains(asked) ? asked : "";
    }

    /** The picture of this step, if it has one. */
    public List<ItemPage.Shown> picture() {
        return step() >= 1 && step() <= pictures().size() ? List.of(pictures().get(step() - 1)) : List.of();
    }

    /** What the consumer should look at in this step. */
    public String words() {
        return picture().isEmpty()
                ? page.signs().get(step() - 1 - pictures().size())
                : page.text().say(step() <= page.itemPictures().size() ? "compare.item-picture" : "compare.picture");
    }

    public String start() {
        return page.link("compare=1") + "#compare";
    }

    public String same() {
        return page.link("compare=" + (step() == total() ? SAME : String.valueOf(step() + 1))) + "#compare";
    }

    public String differs() {
        return page.link("compare=" + DIFFERS) + "#compare";
    }

    public String back() {
        return page.link("compare=" + Optional.of(step() - 1).filter(n -> n > 0).orElse(0)) + "#compare";
    }
}
