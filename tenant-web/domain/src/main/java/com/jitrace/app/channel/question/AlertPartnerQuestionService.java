package com.jitrace.app.channel.question;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.casefacts.AlertCaseItems;
import com.jitrace.app.channel.casefacts.CaseFactReader;
import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.channel.casework.AlertCaseActionKind;
import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.channel.casework.CaseTimelineRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lets a brand ask the partner that an alert names, one question at a time. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class AlertPartnerQuestionService {
    /** Most lines of items that go with a question. */
    public static final int LINES_MAX = 200;

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final AccountService accountService;
    private final EventPublisher eventPublisher;
    private final PartnershipService partnershipService;
    private final AlertRepository alertRepository;
    private final CaseFactReader caseFactReader;
    private final CaseTimelineRepository caseTimelineRepository;
    private final CaseQuestionRepository caseQuestionRepository;

    @Inject
    AlertPartnerQuestionService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            AccountService accountService,
            EventPublisher eventPublisher,
            PartnershipService partnershipService,
            AlertRepository alertRepository,
            CaseFactReader caseFactReader,
            CaseTimelineRepository caseTimelineRepository,
            CaseQuestionRepository caseQuestionRepository) {
        this.partnershipService = partnershipService;
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.accountService = accountService;
        this.eventPublisher = eventPublisher;
        this.alertRepository = alertRepository;
        this.caseFactReader = caseFactReader;
        this.caseTimelineRepository = caseTimelineRepository;
        this.caseQuestionRepository = caseQuestionRepository;
    }

    /** @param withItems whether the partner also gets the product, the lot, and the items with their units, days of shipment and places */
    public CaseStepResult ask(long id, String words, boolean withItems) {
        Optional<Alert> known = unitOfWork.inTransaction(() -> alertRepository.find(id));
        if (known.isEmpty()) {
            return CaseStepResult.NOT_FOUND;
        } else if (!canAnswer(known.get())) {
            return CaseStepResult.NOBODY_TO_ASK;
        } else if (!CaseTimelineEntry.areWords(words)) {
            return CaseStepResult.WORDS;
        }
        SignedInUser who = unitOfWork.user();
        PartyId party = known.get().finding().partner();
        return unitOfWork.inTransaction(() -> caseTimelineRepository.step(id, alert -> {
            if (!alert.finding().partner().equals(party)) {
                return CaseStepResult.NOBODY_TO_ASK;
            } else if (caseQuestionRepository.hasUnanswered(id)) {
                return CaseStepResult.QUESTION_PENDING;
            }
            PartnerCaseQuestion question = new PartnerCaseQuestion(
                    unitOfWork.newId(),
                    party,
                    who.organisationName(),
                    withItems ? goods(alert) : PartnerCaseQuestion.AskedGoods.NONE,
                    words.strip(),
                    unitOfWork.now(),
                    "",
                    0);
            alertRepository.namePartner(id);
            caseQuestionRepository.add(
                    CaseQuestion.asked(question, id, who.accountId()),
                    question.goods().lines());
            caseTimelineRepository.add(
                    id,
                    new CaseTimelineEntry(
                            AlertCaseActionKind.ASKED,
                            who.displayName(),
                            partnerName(alert),
                            words,
                            question.askedAt()));
            eventPublisher.publish(new PartnerAskedEvent(question.id(), id));
            return CaseStepResult.DONE;
        }));
    }

    /** Asking takes a case up, so it reaches a partner that the alert withholds too. */
    private static String partnerName(Alert alert) {
        return alert.withholdsPartner() ? alert.withheldName() : alert.partnerName();
    }

    private boolean canAnswer(Alert alert) {
        return !partnerName(alert).isEmpty()
                && organisationDirectory
                        .partyById(alert.finding().partner())
                        .filter(party -> partnershipService.state(party) != PartnershipState.OFFERED)
                        .map(Party::organisation)
                        .filter(partner -> !organisationDirectory.hasEnded(partner)
                                && !accountService
                                        .having(partner, CaseQuestionCopyListener.ANSWERING)
                                        .isEmpty())
                        .isPresent();
    }

    /** Names no sender or holder. Units and shipments of items that the partner only scanned would tell it of another's deliveries. */
    private PartnerCaseQuestion.AskedGoods goods(Alert alert) {
        AlertCaseItems items = caseFactReader.items(alert, unitOfWork.now());
        boolean scanned = Set.of(AlertKind.REFUSED_ATTEMPT, AlertKind.FOREIGN_RETURN, AlertKind.PARTNER_REPORT)
                .contains(alert.finding().kind());
        List<CaseItemGroup> lines = items.lines().stream()
                .filter(line -> scanned || line.holder().isEmpty())
                .map(line -> scanned
                        ? new CaseItemGroup(line.items(), "", "", CaseItemGroup.Shipment.NONE, line.places(), "")
                        : line)
                .toList();
        return new PartnerCaseQuestion.AskedGoods(
                alert.productName(),
                alert.finding().goods().lot(),
                lines.stream().mapToInt(CaseItemGroup::count).sum(),
                lines.stream().limit(LINES_MAX).toList());
    }
}
