package com.jitrace.app.web.console.quality;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.supply.recall.RecallAnswerService;
import com.jitrace.app.supply.recall.RecallProgress;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The brand's recalls, how far the one in the address has come, and the request to end one. */
@Named
@RequestScoped
public class RecallsPage {
    /** @param answer HELD, BACK, NONE, OWN for the brand itself, or SHIPPED for items without a receipt */
    public record HolderLine(String name, long items, String answer) {}

    private final RecallService recallService;
    private final RecallAnswerService recallAnswerService;
    private final GoodsNameQueries goodsNameQueries;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<RecallService.Published> all;
    private @Nullable List<RecallProgress> opened;
    private @Nullable List<RecallService.Requested> waiting;

    @Inject
    RecallsPage(
            RecallService recallService,
            RecallAnswerService recallAnswerService,
            GoodsNameQueries goodsNameQueries,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.recallService = recallService;
        this.recallAnswerService = recallAnswerService;
        this.goodsNameQueries = goodsNameQueries;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<RecallService.Published> all() {
        if (all == null) {
            all = recallService.published();
        }
        return all;
    }

    /** What is wrong with the goods, in the user's language if the brand has translated it. */
    public String reason(RecallService.Published recall) {
        return recall.notice()
                .map(notice -> notice.in(consolePageContext.text()).reason())
                .orElse("");
    }

    public String products(RecallService.Published recall) {
        return String.join("; ", recall.products());
    }

    public List<String> productsOf(RecallProgress recall) {
        return all().stream()
                .filter(one -> one.id() == recall.id())
                .flatMap(one -> one.products().stream())
                .toList();
    }

    public List<RecallService.Requested> waiting() {
        if (waiting == null) {
            waiting = recallService.waiting();
        }
        return waiting;
    }

    /** The recall in the address, if it is in force. */
    public List<RecallProgress> opened() {
        if (opened == null) {
            opened = recallAnswerService.progress(pageAddress.number("id", -1)).stream()
                    .toList();
        }
        return opened;
    }

    /** Those who have the items now or are sending them back, and those who have answered and given them away since. */
    public List<HolderLine> holders(RecallProgress recall) {
        Map<String, Long> items = new HashMap<>(recall.effect().answeredFor(goodsNameQueries.ownParties()));
        recall.answers().keySet().forEach(party -> items.putIfAbsent(party.value(), 0L));
        Stream<HolderLine> shipped =
                recall.effect().expectedByPartners(goodsNameQueries.ownParties()).entrySet().stream()
                        .map(one -> line(one, "SHIPPED"));
        return Stream.concat(
                        items.entrySet().stream()
                                .flatMap(one -> lines(recall, new PartyId(one.getKey()), one.getValue())),
                        shipped)
                .sorted(Comparator.comparing(HolderLine::name))
                .toList();
    }

    /** Items that came after the holder's answer have a line of their own. */
    private Stream<HolderLine> lines(RecallProgress recall, PartyId party, long items) {
        long later = Optional.ofNullable(recall.answers().get(party))
                .map(reply -> reply.unanswered(items))
                .orElse(0L);
        HolderLine answered = line(Map.entry(party, items - later), answer(recall, party));
        return later == 0 ? Stream.of(answered) : Stream.of(answered, line(Map.entry(party, later), "NONE"));
    }

    private HolderLine line(Map.Entry<PartyId, Long> items, String answer) {
        return new HolderLine(
                goodsNameQueries
                        .parties()
                        .getOrDefault(items.getKey().value(), consolePageContext.say("insight.other-partner")),
                items.getValue(),
                answer);
    }

    private String answer(RecallProgress recall, PartyId party) {
        return goodsNameQueries.ownParties().contains(party)
                ? "OWN"
                : Optional.ofNullable(recall.answers().get(party))
                        .map(reply -> reply.answer().name())
                        .orElse("NONE");
    }

    /** The items that are with the brand or with a holder that has answered. */
    public long secured(RecallProgress recall) {
        return holders(recall).stream()
                .filter(line -> !List.of("NONE", "SHIPPED").contains(line.answer()))
                .mapToLong(HolderLine::items)
                .sum();
    }

    /** The recalls that would end with the one whose lifting the address asks about. */
    public List<RecallService.Published> ending() {
        long id = pageAddress.number("lift", -1);
        return all().stream()
                .filter(one -> one.id() == id && !one.lifted())
                .flatMap(one -> recallService.inForceFor(List.of(one.scope())).stream())
                .toList();
    }

    public @Nullable String lift(String id) {
        RecallService.Asking asking = all().stream()
                .filter(one -> id.equals(String.valueOf(one.id())) && !one.lifted())
                .findFirst()
                .map(one -> recallService.askToLift(List.of(one.scope())))
                .orElseGet(() -> new RecallService.NotAsked("recall.unknown-goods"));
        return asking instanceof RecallService.NotAsked not
                ? consolePageContext.refuse(consolePageContext.say(not.code()))
                : consolePageContext.go("recalls", "recalls.lift-asked");
    }
}
