package com.jitrace.app.goods.movement;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the rules say of a movement.
 *
 * @param documents what each brand's packs keep with the step
 * @param stops that a sale has disregarded before it was reported
 */
public record MovementRuleResult(
        List<MovementRefusal> refusals,
        List<Remark> remarks,
        Map<OrganisationId, StepPackValuesDocument> documents,
        List<MovementObstacle> stops) {

    /** As many as one answer shows. */
    static final int REFUSALS_MAX = 100;

    private static final int FINDINGS_MAX = 20;

    /** A pack's warning or note about some items. */
    public record Remark(PackFinding finding, ItemRangeOrUnit goods) {}

    public static MovementRuleResult of(List<MovementRefusal> refusals) {
        return new MovementRuleResult(refusals, List.of(), Map.of(), List.of());
    }

    /** For a sale that has already happened. To refuse it would not bring the goods back, but hide who has sold them. */
    MovementRuleResult afterTheSale() {
        return new MovementRuleResult(
                refusals.stream().filter(refusal -> !refusal.isStop()).toList(),
                remarks,
                documents,
                refusals.stream()
                        .filter(MovementRefusal::isStop)
                        .flatMap(refusal -> refusal.blocked().stream())
                        .toList());
    }

    public List<PackFinding> findings() {
        return gravest(remarks.stream().map(Remark::finding));
    }

    static List<PackFinding> gravest(Stream<PackFinding> findings) {
        return findings.distinct()
                .sorted(Comparator.comparing(PackFinding::severity))
                .limit(FINDINGS_MAX)
                .toList();
    }

    MovementRuleResult and(MovementRuleResult other) {
        Map<OrganisationId, StepPackValuesDocument> both = new HashMap<>(documents);
        both.putAll(other.documents);
        return new MovementRuleResult(
                Stream.concat(refusals.stream(), other.refusals.stream())
                        .distinct()
                        .toList(),
                Stream.concat(remarks.stream(), other.remarks.stream()).toList(),
                both,
                Stream.concat(stops.stream(), other.stops.stream()).toList());
    }
}
