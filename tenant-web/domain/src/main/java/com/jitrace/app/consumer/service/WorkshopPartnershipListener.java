package com.jitrace.app.consumer.service;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.partner.PartnershipChangedEvent;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.partner.WorkshopAdmittedEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.SubmissionRefusedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Appoints a workshop with its admission and dismisses it with its partnership's end. Takes back the entry of a repair that the chain has refused. */
@ApplicationScoped
class WorkshopPartnershipListener implements DomainEventListener {

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final NotificationCreator notificationCreator;
    private final ServiceEntryRepository serviceEntryRepository;
    private final WorkshopRepository workshopRepository;

    @Inject
    WorkshopPartnershipListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            NotificationCreator notificationCreator,
            ServiceEntryRepository serviceEntryRepository,
            WorkshopRepository workshopRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.notificationCreator = notificationCreator;
        this.serviceEntryRepository = serviceEntryRepository;
        this.workshopRepository = workshopRepository;
    }

    @Override
    public String name() {
        return "workshops";
    }

    @Override
    public Set<String> types() {
        return Set.of(WorkshopAdmittedEvent.TYPE, PartnershipChangedEvent.TYPE, SubmissionRefusedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        switch (event.type()) {
            case WorkshopAdmittedEvent.TYPE ->
                change(
                        brand,
                        () -> workshopRepository.appoint(new PartyId(
                                event.as(WorkshopAdmittedEvent.class).party())));
            case SubmissionRefusedEvent.TYPE -> takeBack(brand, event);
            default -> {
                PartnershipChangedEvent changed = event.as(PartnershipChangedEvent.class);
                if (changed.state() == PartnershipState.ENDED) {
                    change(brand, () -> workshopRepository.dismiss(new PartyId(changed.party())));
                }
            }
        }
        return Result.DONE;
    }

    private void takeBack(OrganisationId brand, StoredEvent event) {
        long submission = event.as(SubmissionRefusedEvent.class).submission();
        for (ServiceEntryRepository.RefusedRepair repair :
                databases.readOnly(brand, () -> serviceEntryRepository.ofSubmission(submission))) {
            String numbers = repair.words()
                    .substring(repair.words().lastIndexOf(':') + 1)
                    .strip();
            organisationDirectory
                    .partyById(repair.partyId())
                    .ifPresent(workshop -> notificationCreator.roles(
                            workshop.organisation(),
                            Set.of(Role.DISTRIBUTOR, Role.BRAND_USER),
                            new StoredEvent(
                                    event.number(),
                                    event.type(),
                                    brand.value() + event.key(),
                                    event.happenedAt(),
                                    event.data()),
                            new NewNotification("repair.refused", numbers, "/console/service.xhtml")));
            change(brand, () -> serviceEntryRepository.deleteOfSubmission(submission));
        }
    }

    private void change(OrganisationId brand, Runnable change) {
        databases.inTransaction(brand, () -> {
            change.run();
            return true;
        });
    }
}
