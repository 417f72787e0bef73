package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.consumer.scananalysis.GoodsSighted;
import com.jitrace.app.consumer.scananalysis.LotSightings;
import com.jitrace.app.consumer.scananalysis.Thresholds;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Raises alerts about groups of unsold goods that consumers check: a partner's lot, or the codes of a batch. */
@ApplicationScoped
class SightedGoods implements Subscriber {
    /** Printers and lines scan a few codes for a test. */
    private static final int UNRELEASED_FROM_ITEMS = 3;

    private static final int SPREAD_FROM_REGIONS = 2;
    private static final int STRONG_FROM_ITEMS = 20;

    private final Databases databases;
    private final RaisingAlerts raising;

    @Inject
    SightedGoods(Databases databases, RaisingAlerts raising) {
        this.databases = databases;
        this.raising = raising;
    }

    @Override
    public String name() {
        return "sighted-goods";
    }

    @Override
    public Set<String> types() {
        return Set.of(GoodsSighted.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        GoodsSighted sighted = event.as(GoodsSighted.class);
        databases.of(
                organisation,
                session ->
                        finding(new SightingGroup(session, sighted)).map(finding -> raising.raise(session, finding)));
        return Result.DONE;
    }

    private static Optional<AlertFinding> finding(SightingGroup group) {
        AlertFinding.Extent extent = group.extent();
        if (extent.items() == 0) {
            return Optional.empty();
        }
        Strength bySize = extent.items() >= STRONG_FROM_ITEMS ? Strength.STRONG : Strength.MEDIUM;
        return switch (group.concern()) {
            case NONE -> Optional.empty();
            case OUTSIDE -> diversion(group);
            case MISSING ->
                Optional.of(group.finding(AlertKind.MISSING_GOODS_CHECKED, Strength.STRONG, extent, List.of()));
            case ENDED_PARTNER -> Optional.of(group.finding(AlertKind.ENDED_PARTNER, bySize, extent, List.of()));
            case CANCELLED ->
                Optional.of(group.finding(
                        AlertKind.CANCELLED_GOODS_CHECKED,
                        extent.items() == 1 ? Strength.WEAK : bySize,
                        extent,
                        List.of()));
            case NOT_RELEASED ->
                Optional.of(group.finding(
                                AlertKind.UNRELEASED_GOODS_CHECKED,
                                extent.places().size() >= SPREAD_FROM_REGIONS ? bySize : Strength.WEAK,
                                extent,
                                List.of()))
                        .filter(finding -> extent.items() >= UNRELEASED_FROM_ITEMS);
        };
    }

    private static Optional<AlertFinding> diversion(SightingGroup group) {
        Thresholds thresholds = Thresholds.of(group.session());
        LotSightings lot = group.lot();
        boolean named = lot.isDiverted(thresholds);
        if (!named && !lot.seemsDiverted(thresholds)) {
            return Optional.empty();
        }
        List<AlertFinding.Reason> reasons = new ArrayList<>();
        reasons.add(
                named
                        ? new AlertFinding.Reason("share-outside", 100L * lot.namedOutside() / lot.named())
                        : new AlertFinding.Reason(
                                "guessed-share-outside", 100L * lot.guessedOutside() / lot.guessed()));
        if (named && lot.guessedOutside() > 0) {
            reasons.add(new AlertFinding.Reason("guessed-too", lot.guessedOutside()));
        }
        group.origin().ifPresent(region -> reasons.add(new AlertFinding.Reason("last-recorded", region)));
        Strength strength =
                !named ? Strength.WEAK : lot.namedOutside() >= STRONG_FROM_ITEMS ? Strength.STRONG : Strength.MEDIUM;
        return Optional.of(group.finding(AlertKind.DIVERSION, strength, group.extent(!named), reasons));
    }
}
