package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.tap.TagDoubtedEvent;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Raises an alert for each item whose NFC taps suggest a copy, and keeps its figures current. */
@ApplicationScoped
class CopiedTagAlertListener implements DomainEventListener {
    private static final int MEDIUM_FROM_REUSES = 3;

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final AlertRecorder alertRecorder;
    private final AlertNameQueries alertNameQueries;

    @Inject
    CopiedTagAlertListener(
            Databases databases,
            ReadModelQueries readModelQueries,
            AlertRecorder alertRecorder,
            AlertNameQueries alertNameQueries) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.alertRecorder = alertRecorder;
        this.alertNameQueries = alertNameQueries;
    }

    @Override
    public String name() {
        return "doubted-tags";
    }

    @Override
    public Set<String> types() {
        return Set.of(TagDoubtedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        databases.inTransaction(organisation, () -> alertRecorder.raise(finding(event.as(TagDoubtedEvent.class))));
        return Result.DONE;
    }

    private AlertFinding finding(TagDoubtedEvent tag) {

        ItemState state = readModelQueries.state(new BatchRef(tag.batch()), tag.item());
        int furtherChips = Math.max(0, tag.chips() - 1);
        List<AlertFinding.Reason> reasons = Stream.of(
                        new AlertFinding.Reason("tag-chips", furtherChips),
                        new AlertFinding.Reason("tag-reused", tag.reused()),
                        new AlertFinding.Reason("tag-skipped", tag.skipped()),
                        new AlertFinding.Reason("tag-invalid", tag.invalid()),
                        new AlertFinding.Reason("tag-counter", tag.counter()))
                .filter(reason -> !reason.argument().equals("0"))
                .toList();
        AlertFinding finding = new AlertFinding(
                AlertKind.TAG,
                tag.batch() + "/" + tag.item(),
                strength(tag),
                alertNameQueries.partner(state.addressee().isEmpty() ? state.custodian() : state.addressee()),
                new AlertFinding.Goods(
                        alertNameQueries.product(new BatchRef(tag.batch())).orElse(ProductId.NONE),
                        alertNameQueries.lot(state.lot()),
                        new BatchRef(tag.batch()),
                        tag.item()),
                new AlertFinding.Extent(
                        1, furtherChips + tag.reused() + tag.invalid() + Integer.signum(tag.skipped()), List.of()),
                reasons);
        return finding.strength() == AlertStrength.WEAK ? finding.uncorroborated() : finding;
    }

    /** Anybody who knows a code can send wrong signatures, so they stay a weak sign. A second chip needs the keys. */
    private static AlertStrength strength(TagDoubtedEvent tag) {
        if (tag.chips() > 1) {
            return AlertStrength.STRONG;
        }
        return tag.reused() >= MEDIUM_FROM_REUSES || tag.skipped() > 0 ? AlertStrength.MEDIUM : AlertStrength.WEAK;
    }
}
