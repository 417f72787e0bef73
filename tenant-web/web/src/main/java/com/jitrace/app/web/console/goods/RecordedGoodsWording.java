package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.movement.CorrectableRecordService;
import com.jitrace.app.goods.outcome.SubmissionGoodsService;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.SubmissionList;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the goods of the newest records. */
@Named
@RequestScoped
public class RecordedGoodsWording {
    private final SubmissionGoodsService submissionGoodsService;
    private final SubmissionList submissionList;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final ConsolePageContext consolePageContext;
    private final CorrectableRecordService correctableRecordService;
    private @Nullable Map<Long, String> newest;
    private @Nullable List<Choice> correctable;

    @Inject
    RecordedGoodsWording(
            SubmissionGoodsService submissionGoodsService,
            SubmissionList submissionList,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            ConsolePageContext consolePageContext,
            CorrectableRecordService correctableRecordService) {
        this.correctableRecordService = correctableRecordService;
        this.submissionGoodsService = submissionGoodsService;
        this.submissionList = submissionList;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.consolePageContext = consolePageContext;
    }

    /** A record that can be taken back, in the words of its form. */
    public record Choice(long id, String label) {}

    /** Like "Brut · 7F3KQ · 600 items · Case or pallet 0950…", or "". */
    public String goods(SubmissionList.Row row) {
        if (newest == null) {
            newest = goodsOf(
                    submissionList.newest().stream().map(SubmissionList.Row::id).toList());
        }
        return newest.getOrDefault(row.id(), "");
    }

    /** Like "Sold by a dealer · Anna · Brut · 7F3KQ · 6 items · 2027-01-08 10:15". */
    public List<Choice> correctable() {
        if (correctable == null) {
            List<CorrectableRecordService.CorrectableRecord> records = correctableRecordService.list();
            Map<Long, String> goods = goodsOf(records.stream()
                    .map(CorrectableRecordService.CorrectableRecord::id)
                    .toList());
            correctable = records.stream()
                    .map(record -> new Choice(
                            record.id(),
                            Stream.of(
                                            consolePageContext.say("subject." + record.subject()),
                                            parties(record),
                                            goods.getOrDefault(record.id(), ""),
                                            consolePageContext.minute(record.at()))
                                    .filter(part -> !part.isEmpty())
                                    .collect(Collectors.joining(" · "))))
                    .toList();
        }
        return correctable;
    }

    private String parties(CorrectableRecordService.CorrectableRecord record) {
        String partner = record.partner().isEmpty()
                ? ""
                : partyPlaceAndTimeWording.party(record.partner().value());
        return record.to().isEmpty()
                ? partner
                : (partner + " → " + partyPlaceAndTimeWording.party(record.to().value())).strip();
    }

    private Map<Long, String> goodsOf(List<Long> records) {
        Map<Long, SubmissionGoodsService.About> all = submissionGoodsService.of(records);
        Map<String, String> products = partyPlaceAndTimeWording.products(
                all.values().stream().flatMap(one -> one.batches().stream()).toList());
        return all.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> goods(one.getValue(), products)));
    }

    private String goods(SubmissionGoodsService.About about, Map<String, String> products) {
        List<String> parts = new ArrayList<>();
        if (about.items() > 0) {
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
        if (about.units() > 0) {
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
