package com.jitrace.app.channel.casefacts;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the facts of an alert in the caller's transaction on the brand's database. The items and checks of a decided case are those of its
 * decision. Times are milliseconds since 1970.
 */
@Dependent
public class CaseFactReader {
    /** Most stretches of neighbouring items that a case lists. */
    public static final int STRETCHES_MAX = 10_000;

    private static final int STEPS_MAX = 50;

    /**
     * An entry about one item.
     *
     * @param author a name, or "" for an owner
     * @param receiver a name, or ""
     * @param region ISO 3166-2, or ""
     */
    public record WayStep(long at, String act, String author, String receiver, String region) {
        public String in(Texts text) {
            return Stream.of(
                            receiver.isEmpty() ? author : author + " → " + receiver,
                            Regions.name(region, text.language()))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(" · "));
        }
    }

    private final AlertItemRangeQueries alertItemRangeQueries;
    private final AlertItemShipmentQueries alertItemShipmentQueries;
    private final TerritoryQueries territoryQueries;
    private final ItemHistoryQueries itemHistoryQueries;
    private final DecidedCaseRepository decidedCaseRepository;

    @Inject
    CaseFactReader(
            AlertItemRangeQueries alertItemRangeQueries,
            AlertItemShipmentQueries alertItemShipmentQueries,
            TerritoryQueries territoryQueries,
            ItemHistoryQueries itemHistoryQueries,
            DecidedCaseRepository decidedCaseRepository) {
        this.alertItemRangeQueries = alertItemRangeQueries;
        this.alertItemShipmentQueries = alertItemShipmentQueries;
        this.territoryQueries = territoryQueries;
        this.itemHistoryQueries = itemHistoryQueries;
        this.decidedCaseRepository = decidedCaseRepository;
    }

    public AlertCaseItems items(Alert alert, long now) {
        if (decidedCaseRepository.isKept(alert)) {
            return decidedCaseRepository.items(alert);
        }
        List<AlertItemShipmentQueries.Stretch> stretches =
                alertItemRangeQueries.stretches(alert, now, STRETCHES_MAX + 1);
        return new AlertCaseItems(
                alertItemShipmentQueries.of(
                        stretches.stream().limit(STRETCHES_MAX).toList(),
                        alert.finding().partner()),
                stretches.size() > STRETCHES_MAX);
    }

    /** All checks of the alert's items, newest first. */
    public List<DailyCheckCount> checks(Alert alert, long now) {
        return decidedCaseRepository.isKept(alert)
                ? decidedCaseRepository.checks(alert)
                : alertItemRangeQueries.checks(alert, now);
    }

    /** The newest entries about the alert's one item, newest first; empty for an alert about many. */
    public List<WayStep> way(Alert alert) {
        AlertFinding.Goods goods = alert.finding().goods();
        if (!goods.isOneItem()) {
            return List.of();
        }
        Map<PartyId, String> names = alertItemShipmentQueries.partyNames();
        return itemHistoryQueries.newestSteps(goods.ref(), goods.index(), STEPS_MAX).stream()
                .map(step -> new WayStep(
                        step.at(),
                        step.act(),
                        names.getOrDefault(step.author(), ""),
                        names.getOrDefault(step.toParty(), ""),
                        step.region()))
                .toList();
    }

    /** Where the partner may sell the product at this time, in words; "" unless the alert is about goods outside their territory. */
    public String territory(Alert alert, long now, Texts text) {
        AlertFinding finding = alert.finding();
        if (!List.of(AlertKind.DIVERSION, AlertKind.SALES_ABROAD, AlertKind.SOLD_OUTSIDE_TERRITORY)
                .contains(finding.kind())) {
            return "";
        }
        Set<String> regions =
                territoryQueries.of(finding.partner()).present(finding.goods().productId(), now);
        return regions.contains("*")
                ? text.say("partners.everywhere")
                : regions.stream()
                        .sorted()
                        .map(region -> Regions.name(region, text.language()))
                        .collect(Collectors.joining(text.say("alert.place-separator")));
    }
}
