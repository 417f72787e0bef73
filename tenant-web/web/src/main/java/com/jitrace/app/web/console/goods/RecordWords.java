package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.outcome.RecordedGoods;
import com.jitrace.app.web.console.insight.Phrases;
import com.jitrace.app.web.console.layout.HomePage;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Submissions;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the goods of the newest records. */
@Named
@RequestScoped
public class RecordWords {
    private final RecordedGoods recorded;
    private final Submissions submissions;
    private final HomePage home;
    private final Phrases phrases;
    private final Shell shell;
    private @Nullable Map<Long, RecordedGoods.About> all;
    private Map<String, String> products = Map.of();

    @Inject
    RecordWords(RecordedGoods recorded, Submissions submissions, HomePage home, Phrases phrases, Shell shell) {
        this.recorded = recorded;
        this.submissions = submissions;
        this.home = home;
        this.phrases = phrases;
        this.shell = shell;
    }

    /** Like "Brut · 7F3KQ · 600 items · Case or pallet 0950…", or "". */
    public String goods(Submissions.Row row) {
        if (all == null) {
            all = home.isMovingGoods()
                    ? recorded.of(submissions.newest().stream()
                            .map(Submissions.Row::id)
                            .toList())
                    : Map.of();
            products = phrases.products(
                    all.values().stream().flatMap(one -> one.batches().stream()).toList());
        }
        RecordedGoods.About about = all.get(row.id());
        List<String> parts = new ArrayList<>();
        if (about != null && about.items() > 0) {
            List<String> names = about.batches().stream()
                    .flatMap(batch -> Stream.ofNullable(products.get(batch)))
                    .distinct()
                    .toList();
            if (!names.isEmpty()) {
                parts.add(phrases.some(names));
            }
            parts.add(phrases.some(about.batches()));
            parts.add(shell.say("insight.items", about.items()));
        }
        if (about != null && about.units() > 0) {
            String named = shell.say(
                    "goods.named-unit",
                    phrases.some(about.labels().stream().map(phrases::unit).toList()));
            int more = about.units() - about.labels().size();
            parts.add(more > 0 ? shell.say("insight.and-more", named, more) : named);
        }
        return String.join(" · ", parts);
    }
}
