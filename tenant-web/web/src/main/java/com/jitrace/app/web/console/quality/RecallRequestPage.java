package com.jitrace.app.web.console.quality;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.recall.RecallImpact;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.trace.FaultImpactWording;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.RecallScope;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Requests a recall in two steps: see its effect, then confirm it by typing. Another administrator decides. */
@Named
@RequestScoped
public class RecallRequestPage {
    private static final int NAMED_PARTIES_MAX = 10;

    static final int CHARACTERS_MAX = 300;
    private static final Pattern ITEM = Pattern.compile("([0-9A-Z]{5}) ([0-9]{1,8})");
    private static final int ITEMS_MAX = (1 << 26) - 1;

    private final RecallService recallService;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final RecallTextsBean words;
    private final ConsolePageContext consolePageContext;

    private String product = "";
    private String batch = "";
    private String lotOrUnit = "";
    private @Nullable Integer first;
    private @Nullable Integer last;
    private String reason = "";
    private String remedy = "";
    private String confirmation = "";
    private @Nullable RecallImpact effect;

    @Inject
    RecallRequestPage(
            RecallService recallService,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            RecallTextsBean words,
            ConsolePageContext consolePageContext) {
        this.recallService = recallService;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.words = words;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        product = consolePageContext.parameter("product");
        Matcher item = ITEM.matcher(consolePageContext.parameter("item"));
        if (item.matches()) {
            batch = item.group(1);
            first = Integer.valueOf(item.group(2));
        }
    }

    /** Shows the effect of the recall; writes nothing. */
    public @Nullable String simulate() {
        if (isAmbiguous()) {
            return consolePageContext.refuse(consolePageContext.say("recalls.several-lots"));
        }
        List<RecallScope> scopes = scopes();
        Optional<RecallImpact> found = recallService.simulate(scopes);
        Optional<String> refusal =
                found.map(known -> recallService.whyEmpty(scopes, known)).orElse(Optional.of("recalls.choose"));
        effect = found.filter(known -> refusal.isEmpty()).orElse(null);
        return refusal.isPresent() ? consolePageContext.refuse(consolePageContext.say(refusal.get())) : null;
    }

    public @Nullable String recall() {
        List<RecallScope> scopes = scopes();
        if (scopes.isEmpty() || isAmbiguous()) {
            return consolePageContext.refuse(
                    consolePageContext.say(scopes.isEmpty() ? "recalls.choose" : "recalls.several-lots"));
        }
        effect = recallService.simulate(scopes).orElse(null);
        if (!confirmation.trim().equalsIgnoreCase(word())) {
            return consolePageContext.refuseAt("confirmation", consolePageContext.say("recalls.not-confirmed", word()));
        }
        Optional<RecallNotice> notice = words.notice(reason, remedy);
        if (notice.isEmpty()) {
            return consolePageContext.refuseAt(
                    reason.isBlank() ? "reason" : "remedy", consolePageContext.say("recalls.words", CHARACTERS_MAX));
        }
        String lacking = words.lacking(scopes, notice.get());
        return recallService.ask(scopes, notice.get()) instanceof RecallService.NotAsked not
                ? consolePageContext.refuse(consolePageContext.say(not.code()))
                : consolePageContext.go(
                        "recalls", lacking.isEmpty() ? "recalls.asked" : "recalls.asked-lacking", lacking);
    }

    private boolean isAmbiguous() {
        return recallService.isAmbiguous(
                lotOrUnit, Optional.of(new ProductId(product)).filter(id -> !id.isEmpty()));
    }

    public List<RecallScope> scopes() {
        return lotOrUnit.isBlank()
                ? scope().stream().toList()
                : recallService.named(
                        lotOrUnit, Optional.of(new ProductId(product)).filter(id -> !id.isEmpty()));
    }

    private Optional<RecallScope> scope() {
        if (batch.isEmpty()) {
            return product.isEmpty() ? Optional.empty() : Optional.of(new RecallScope.OfProduct(product));
        }
        if (first == null && last == null) {
            return Optional.of(new RecallScope.OfBatch(batch));
        }
        // users count from 1, the chain from 0
        int from = first == null ? 0 : first - 1;
        int to = last == null ? from : last - 1;
        return from < 0 || to < from || to > ITEMS_MAX
                ? Optional.empty()
                : Optional.of(new RecallScope.OfItems(List.of(new BatchItems(batch, IndexRanges.of(from, to)))));
    }

    /** The text to type as a confirmation: the lot, case or pallet again, the batch's five characters, or the product's GTIN. */
    public String word() {
        if (!lotOrUnit.isBlank()) {
            return lotOrUnit.trim();
        }
        return batch.isEmpty() ? recallService.gtin(new ProductId(product)).orElse("") : batch;
    }

    /** The effect in words, the most important numbers first; empty before the first step. */
    public List<FaultImpactWording.Line> lines() {
        RecallImpact known = effect;
        if (known == null) {
            return List.of();
        }
        long lots =
                scopes().stream().filter(RecallScope.OfLot.class::isInstance).count();
        List<FaultImpactWording.Line> lines = new ArrayList<>();
        lines.add(new FaultImpactWording.Line(consolePageContext.say("recalls.reach.items"), known.items()));
        lines.add(new FaultImpactWording.Line(consolePageContext.say("recalls.reach.lots"), lots > 1 ? lots : 0));
        lines.add(new FaultImpactWording.Line(consolePageContext.say("recalls.reach.sold"), known.soldItems()));
        new TreeMap<>(known.sold())
                .forEach((region, items) -> lines.add(new FaultImpactWording.Line("– " + place(region), items)));
        lines.add(new FaultImpactWording.Line(consolePageContext.say("recalls.reach.held"), known.heldItems()));
        lines.addAll(largest("– ", known.held().entrySet().stream()));
        lines.add(new FaultImpactWording.Line(consolePageContext.say("recalls.reach.on-the-way"), known.onTheWay()));
        lines.addAll(largest(
                "→ ",
                known.shipped().entrySet().stream()
                        .map(leg -> Map.entry(leg.getKey().to().value(), leg.getValue()))));
        lines.add(
                new FaultImpactWording.Line(consolePageContext.say("recalls.reach.not-released"), known.notReleased()));
        lines.add(new FaultImpactWording.Line(consolePageContext.say("recalls.reach.built-in"), known.builtIn()));
        lines.add(new FaultImpactWording.Line(consolePageContext.say("recalls.reach.cancelled"), known.cancelled()));
        return lines.stream()
                .filter(line -> line.items() > 0 || line.equals(lines.getFirst()))
                .toList();
    }

    /** The recalls that these goods have already; empty before the first step. */
    public List<RecallService.Published> earlier() {
        return effect == null ? List.of() : recallService.inForceFor(scopes());
    }

    private String place(String region) {
        return region.isEmpty()
                ? consolePageContext.say("recalls.reach.nowhere")
                : Regions.name(region, consolePageContext.text().language());
    }

    /** A line for each of the parties with the most items, and one for all others. */
    private List<FaultImpactWording.Line> largest(String sign, Stream<Map.Entry<String, Long>> byParty) {
        List<Map.Entry<String, Long>> all = byParty
                .collect(Collectors.toMap(
                        one -> partyPlaceAndTimeWording.party(one.getKey()),
                        Map.Entry::getValue,
                        Long::sum,
                        TreeMap::new))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .toList();
        FaultImpactWording.Line others = new FaultImpactWording.Line(
                sign + consolePageContext.say("recalls.reach.other-partners", all.size() - NAMED_PARTIES_MAX),
                all.stream()
                        .skip(NAMED_PARTIES_MAX)
                        .mapToLong(Map.Entry::getValue)
                        .sum());
        return Stream.concat(
                        all.stream()
                                .limit(NAMED_PARTIES_MAX)
                                .map(one -> new FaultImpactWording.Line(sign + one.getKey(), one.getValue())),
                        Stream.of(others))
                .toList();
    }

    public String getProduct() {
        return product;
    }

    public void setProduct(@Nullable String product) {
        this.product = product == null ? "" : product;
    }

    public String getBatch() {
        return batch;
    }

    public void setBatch(@Nullable String batch) {
        this.batch = batch == null ? "" : batch;
    }

    public @Nullable Integer getFirst() {
        return first;
    }

    public void setFirst(@Nullable Integer first) {
        this.first = first;
    }

    public @Nullable Integer getLast() {
        return last;
    }

    public void setLast(@Nullable Integer last) {
        this.last = last;
    }

    public String getLotOrUnit() {
        return lotOrUnit;
    }

    public void setLotOrUnit(@Nullable String lotOrUnit) {
        this.lotOrUnit = lotOrUnit == null ? "" : lotOrUnit;
    }

    public String getReason() {
        return reason;
    }

    public void setReason(@Nullable String reason) {
        this.reason = reason == null ? "" : reason;
    }

    public String getRemedy() {
        return remedy;
    }

    public void setRemedy(@Nullable String remedy) {
        this.remedy = remedy == null ? "" : remedy;
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(@Nullable String confirmation) {
        this.confirmation = confirmation == null ? "" : confirmation;
    }
}
