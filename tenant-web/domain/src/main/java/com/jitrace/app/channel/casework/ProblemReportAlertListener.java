package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.consumer.report.ProblemReportStatus;
import com.jitrace.app.consumer.report.ReportReceivedEvent;
import com.jitrace.app.consumer.report.ReportsClosedEvent;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Raises an alert for consumers' reports, by their kind, the item's holder or seller, and the product; and ends it when all of them are closed, unless somebody has worked on it. */
@ApplicationScoped
class ProblemReportAlertListener implements DomainEventListener {
    private final Databases databases;
    private final AlertRecorder alertRecorder;
    private final ReadModelQueries readModelQueries;
    private final AlertRepository alertRepository;
    private final CaseAttachmentRepository caseAttachmentRepository;
    private final ProblemReportRepository problemReportRepository;
    private final PartnershipRepository partnershipRepository;

    @Inject
    ProblemReportAlertListener(
            Databases databases,
            AlertRecorder alertRecorder,
            ReadModelQueries readModelQueries,
            AlertRepository alertRepository,
            CaseAttachmentRepository caseAttachmentRepository,
            ProblemReportRepository problemReportRepository,
            PartnershipRepository partnershipRepository) {
        this.databases = databases;
        this.alertRecorder = alertRecorder;
        this.readModelQueries = readModelQueries;
        this.alertRepository = alertRepository;
        this.caseAttachmentRepository = caseAttachmentRepository;
        this.problemReportRepository = problemReportRepository;
        this.partnershipRepository = partnershipRepository;
    }

    @Override
    public String name() {
        return "report-alerts";
    }

    @Override
    public Set<String> types() {
        return Set.of(ReportReceivedEvent.TYPE, ReportsClosedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        return databases.inTransaction(organisation, () -> {
            if (event.type().equals(ReportsClosedEvent.TYPE)) {
                endAnswered();
            } else {
                problemReportRepository
                        .find(event.as(ReportReceivedEvent.class).report())
                        .filter(this::isNew)
                        .ifPresent(this::raise);
            }
            return Result.DONE;
        });
    }

    /** The operators' reports name no product, so they raise nothing. */
    private boolean isNew(ProblemReport report) {
        return !report.productId().isEmpty()
                && report.status() != ProblemReportStatus.CLOSED
                && !caseAttachmentRepository.hasRaised(report.id());
    }

    /** The subject ends with the first report's reference, so that a report after a decision begins a new case with figures of its own. */
    private void raise(ProblemReport report) {
        PartyId partner = partner(report);
        String group = report.words().kind() + "/" + partner + "/" + report.productId() + "/";
        CaseAttachmentRepository.OpenAlert open = caseAttachmentRepository
                .lockOpenAlert(group)
                .orElse(new CaseAttachmentRepository.OpenAlert(0, group + report.reference()));
        PartnerProblemReportCount tally = caseAttachmentRepository.tallyWith(open.id(), report);
        List<String> places = caseAttachmentRepository.regionsWith(open.id(), report);
        AlertFinding finding = new AlertFinding(
                AlertKind.CONSUMER_REPORT,
                open.subject(),
                tally.strength(),
                partner,
                new AlertFinding.Goods(report.productId(), "", BatchRef.NONE, -1),
                new AlertFinding.Extent(tally.items(), tally.reports(), places),
                tally.reasons());
        alertRecorder
                .raise(tally.isCorroborated() ? finding : finding.uncorroborated())
                .ifPresent(alert -> {
                    caseAttachmentRepository.markReportRaised(alert.id(), report.id());
                    // only then does the item's page change unasked; a second source about another item is not enough
                    if (!report.ref().isEmpty() && caseAttachmentRepository.countSourcesOfItem(open.id(), report) > 1) {
                        alertRepository.addCode(alert.id(), report.ref(), report.itemIndex());
                    }
                });
    }

    /** The partner that has, expects or sold the item; "" when that is the brand, or the item is not known. */
    private PartyId partner(ProblemReport report) {
        if (report.ref().isEmpty()) {
            return PartyId.NONE;
        }
        ItemState state = readModelQueries.state(report.ref(), report.itemIndex());
        return partnershipRepository
                .findId(state.addressee(), state.custodian())
                .orElse(PartyId.NONE);
    }

    private void endAnswered() {
        caseAttachmentRepository
                .answeredSubjects()
                .forEach(subject -> alertRecorder.end(AlertKind.CONSUMER_REPORT, subject));
    }
}
