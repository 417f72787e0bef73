package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.ownership.ClaimedAfterDistantCheckEvent;
import com.jitrace.app.consumer.ownership.SuspiciousOwnerClaimEvent;
import com.jitrace.app.consumer.ownership.UnreleasedItemClaimAttemptedEvent;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Raises an alert when a buyer tries to register an unsold item that is far from them on record: not released, missing, or in another country. */
@ApplicationScoped
class SuspiciousOwnerClaimAlertListener implements DomainEventListener {
    private final Databases databases;
    private final AlertRecorder alertRecorder;

    @Inject
    SuspiciousOwnerClaimAlertListener(Databases databases, AlertRecorder alertRecorder) {
        this.databases = databases;
        this.alertRecorder = alertRecorder;
    }

    @Override
    public String name() {
        return "far-registrations";
    }

    @Override
    public Set<String> types() {
        return Set.of(
                SuspiciousOwnerClaimEvent.TYPE,
                UnreleasedItemClaimAttemptedEvent.TYPE,
                ClaimedAfterDistantCheckEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        AlertFinding finding = switch (event.type()) {
            case UnreleasedItemClaimAttemptedEvent.TYPE -> finding(event.as(UnreleasedItemClaimAttemptedEvent.class));
            // anybody can have made that one check
            case ClaimedAfterDistantCheckEvent.TYPE ->
                finding(
                                AlertKind.FAR_CHECK_REGISTRATION,
                                event.as(ClaimedAfterDistantCheckEvent.class).check())
                        .uncorroborated();
            default -> finding(AlertKind.FAR_REGISTRATION, event.as(SuspiciousOwnerClaimEvent.class));
        };
        databases.inTransaction(organisation, () -> alertRecorder.raise(finding));
        return Result.DONE;
    }

    /** A traveller may have bought the item where it was recorded and named their home, so distance alone is not a strong sign. */
    private static AlertFinding finding(AlertKind kind, SuspiciousOwnerClaimEvent far) {
        List<AlertFinding.Reason> reasons = new ArrayList<>();
        if (far.missing()) {
            reasons.add(new AlertFinding.Reason("registered-missing", ""));
        }
        if (far.kilometres() > 0) {
            reasons.add(new AlertFinding.Reason("registered-recorded-in", far.recordedIn()));
            reasons.add(new AlertFinding.Reason("registered-kilometres", far.kilometres()));
        }
        return new AlertFinding(
                kind,
                far.key(),
                far.missing() ? AlertStrength.STRONG : AlertStrength.MEDIUM,
                new PartyId(far.partner()),
                new AlertFinding.Goods(new ProductId(far.product()), far.lot(), new BatchRef(far.batch()), far.item()),
                new AlertFinding.Extent(1, 1, List.of(far.place())),
                reasons);
    }

    private static AlertFinding finding(UnreleasedItemClaimAttemptedEvent early) {
        return new AlertFinding(
                AlertKind.UNRELEASED_REGISTRATION,
                early.key(),
                AlertStrength.STRONG,
                PartyId.NONE,
                new AlertFinding.Goods(new ProductId(early.product()), "", new BatchRef(early.batch()), early.item()),
                new AlertFinding.Extent(1, 1, List.of()),
                List.of());
    }
}
