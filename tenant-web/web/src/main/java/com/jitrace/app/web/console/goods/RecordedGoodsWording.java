package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.outcome.SubmissionGoodsService;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.HomePage;
import com.jitrace.app.web.console.layout.SubmissionList;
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
public class RecordedGoodsWording {
    private final SubmissionGoodsService submissionGoodsService;
    private final SubmissionList submissionList;
    private final HomePage home;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final ConsolePageContext consolePageContext;
    private @Nullable Map<Long, SubmissionGoodsService.About> all;
    private Map<String, String> products = Map.of();

    @Inject
    RecordedGoodsWording(
            SubmissionGoodsService submissionGoodsService,
            SubmissionList submissionList,
            HomePage home,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            ConsolePageContext consolePageContext) {
        this.submissionGoodsService = submissionGoodsService;
        this.submissionList = submissionList;
        this.home = home;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.consolePageContext = consolePageContext;
    }

    /** Like "Brut · 7F3KQ · 600 items · Case or pallet 0950…", or "". */
    public String goods(SubmissionList.Row row) {
        if (all == null) {
            all = home.isMovingGoods()
                    ? submissionGoodsService.of(submissionList.newest().stream()
                            .map(SubmissionList.Row::id)
                            .toList())
                    : Map.of();
            products = partyPlaceAndTimeWording.products(
                    all.values().stream().flatMap(one -> one.batches().stream()).toList());
        }
        SubmissionGoodsService.About about = all.get(row.id());
        List<String> parts = new ArrayList<>();
        if (about != null && about.items() > 0) {
            List<String> names = about.batches().stream()
                    .flatMap(batch -> Stream.ofNullable(products.get(batch)))
                    .distinct()
                    .toList();
            if (!names.isEmpty()) {
                parts.add(partyPlaceAndTimeWording.some(names));
            }
            parts.add(partyPlaceAndTimeWording.some(about.batches()));
            parts.add(consolePageContext.say("insight.items", about.items()));
        }
        if (about != null && about.units() > 0) {
            String named = consolePageContext.say(
                    "goods.named-unit",
                    partyPlaceAndTimeWording.some(about.labels().stream()
                            .map(partyPlaceAndTimeWording::unit)
                            .toList()));
            int more = about.units() - about.labels().size();
            parts.add(more > 0 ? consolePageContext.say("insight.and-more", named, more) : named);
        }
        return String.join(" · ", parts);
    }
}
