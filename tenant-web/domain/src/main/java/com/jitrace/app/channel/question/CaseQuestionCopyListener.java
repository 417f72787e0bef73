package com.jitrace.app.channel.question;

import com.jitrace.app.channel.casework.AlertCaseActionKind;
import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.channel.casework.CaseTimelineRepository;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Copies a question to the partner's database and its answer to the brand's, and notifies the people there. An organisation that has ended gets nothing. */
@ApplicationScoped
class CaseQuestionCopyListener implements DomainEventListener {
    static final Set<Role> ANSWERING = Set.of(Role.DISTRIBUTOR, Role.SUPPLIER);

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final NotificationCreator notificationCreator;
    private final CaseTimelineRepository caseTimelineRepository;
    private final CaseQuestionRepository caseQuestionRepository;

    @Inject
    CaseQuestionCopyListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            NotificationCreator notificationCreator,
            CaseTimelineRepository caseTimelineRepository,
            CaseQuestionRepository caseQuestionRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.notificationCreator = notificationCreator;
        this.caseTimelineRepository = caseTimelineRepository;
        this.caseQuestionRepository = caseQuestionRepository;
    }

    @Override
    public String name() {
        return "case-question-copies";
    }

    @Override
    public Set<String> types() {
        return Set.of(PartnerAskedEvent.TYPE, BrandQuestionAnsweredEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        boolean asked = event.type().equals(PartnerAskedEvent.TYPE);
        String id = asked
                ? event.as(PartnerAskedEvent.class).question()
                : event.as(BrandQuestionAnsweredEvent.class).question();
        PartnerCaseQuestion question = databases
                .inTransaction(organisation, () -> caseQuestionRepository.find(id))
                .orElseThrow();
        Optional<OrganisationId> other = organisationDirectory
                .partyById(question.party())
                .filter(party -> organisation.equals(asked ? party.tenant() : party.organisation()))
                .map(party -> asked ? party.organisation() : party.tenant())
                .filter(receiver -> !organisationDirectory.hasEnded(receiver));
        if (other.isPresent() && asked) {
            deliver(other.get(), question, event);
        } else if (other.isPresent()) {
            bringBack(other.get(), question, event);
        }
        return Result.DONE;
    }

    private void deliver(OrganisationId partner, PartnerCaseQuestion question, StoredEvent event) {
        databases.inTransaction(partner, () -> {
            if (caseQuestionRepository.byId(question.id()).isEmpty()) {
                caseQuestionRepository.add(
                        CaseQuestion.received(question), question.goods().lines());
            }
            return true;
        });
        notificationCreator.roles(
                partner,
                ANSWERING,
                event,
                new NewNotification("case.asked", question.brand(), "/console/questions.xhtml"));
    }

    private void bringBack(OrganisationId brand, PartnerCaseQuestion question, StoredEvent event) {
        databases
                .inTransaction(brand, () -> {
                    List<CaseQuestionRepository.Asker> askers =
                            caseQuestionRepository.askers(question.id(), question.party());
                    for (CaseQuestionRepository.Asker asker : askers) {
                        if (caseQuestionRepository
                                .lock(question.id())
                                .answer(question.answer(), Instant.ofEpochMilli(question.answeredAt()))) {
                            caseTimelineRepository.add(
                                    asker.alert(),
                                    new CaseTimelineEntry(
                                            AlertCaseActionKind.ANSWERED,
                                            asker.partner(),
                                            "",
                                            question.answer(),
                                            question.answeredAt()));
                        }
                    }
                    return askers;
                })
                .forEach(asker -> notificationCreator.accounts(
                        brand,
                        List.of(asker.account()),
                        event,
                        new NewNotification(
                                "case.answered", asker.partner(), "/console/case.xhtml?id=" + asker.alert())));
    }
}
