package com.jitrace.app.web.rest.lives;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A story while it is told: its books, and the real names of its items, lots and case in a company. */
final class Life {
    final Company company;
    final Story story;
    final Books books = new Books();
    private final int position;

    /** The steps that have been taken. */
    final List<Step> told = new ArrayList<>();

    /** Once there is one, the story goes no further. */
    Optional<Disagreement> disagreement = Optional.empty();

    /** Takes the last record back, through the door by which it came. */
    Consumer<Errand> correction = errand -> errand.refuse("nothing was recorded");

    /** The case's SSCC, or its id if a partner has packed it, because the brand does not learn that label. */
    String caseForTheBrand = "";

    /** @param position among the company's stories */
    Life(Company company, Story story, int position) {
        this.company = company;
        this.story = story;
        this.position = position;
    }

    Batch batch(ModelItem item) {
        return company.batch(item.kind());
    }

    int index(ModelItem item) {
        return position * item.kind().itemsPerStory + item.name.index();
    }

    String code(ModelItem item) {
        return batch(item).code(index(item));
    }

    List<String> codes(List<ModelItem> items) {
        return items.stream().map(this::code).toList();
    }

    /** Like 7F3KQ/12. */
    String name(ModelItem item) {
        return batch(item).ref() + "/" + index(item);
    }

    String epc(ModelItem item) {
        return "https://id.gs1.org/01/" + batch(item).gtin() + "/21/" + code(item);
    }

    /** Names neighbouring items in a request. */
    Body range(List<ModelItem> items) {
        return batch(items.getFirst()).items(index(items.getFirst()), index(items.getLast()));
    }

    /** Numbers collide only within a story, so that it fails in the same way when it is told alone. */
    String label(String number) {
        return number.isEmpty() ? "" : "L" + position + "-" + number;
    }

    String sscc() {
        return Sscc.withCheck("3401234566%07d".formatted(position)).value();
    }

    /** The reason of a recall, by which its page is found. */
    String reason(int turn) {
        return "Fault " + position + "." + turn;
    }
}
