package com.jitrace.app.organisation.site;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Adds, changes and closes the signed-in organisation's sites, and those that a brand lists for its partners. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class SiteService {

    static final int SITES_MAX = 10_000;

    private final UnitOfWork unitOfWork;
    private final SiteFinder siteFinder;
    private final PartnerLookup partnerLookup;
    private final EventPublisher eventPublisher;
    private final TimeZoneSettingRepository timeZoneSettingRepository;
    private final SiteRepository siteRepository;

    @Inject
    SiteService(
            UnitOfWork unitOfWork,
            SiteFinder siteFinder,
            PartnerLookup partnerLookup,
            EventPublisher eventPublisher,
            TimeZoneSettingRepository timeZoneSettingRepository,
            SiteRepository siteRepository) {
        this.unitOfWork = unitOfWork;
        this.siteFinder = siteFinder;
        this.partnerLookup = partnerLookup;
        this.eventPublisher = eventPublisher;
        this.timeZoneSettingRepository = timeZoneSettingRepository;
        this.siteRepository = siteRepository;
    }

    /** The organisation's time zone, in which times without an offset are read; empty if it has none. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Optional<ZoneId> zone() {
        return unitOfWork.readOnly(siteFinder::chosenZone);
    }

    /** By name. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
    public List<Site> all() {
        return siteFinder.all(unitOfWork.user().organisation());
    }

    /**
     * Stores a site; one that was closed is open again.
     *
     * @param id of the site to change, or ""
     */
    public SaveResult save(String id, SiteForm form) {
        return change(changes -> changes.addForm(id, form), ImportRun.DIRECT);
    }

    /** For trying changes without storing them. */
    SiteChangePlanner draft() {
        PartnerDirectory known = partnerLookup.directory(unitOfWork.user().organisation());
        return unitOfWork.inTransaction(() -> draft(known));
    }

    private SiteChangePlanner draft(PartnerDirectory known) {
        return new SiteChangePlanner(siteRepository.editable(), known, unitOfWork::newId);
    }

    SaveResult change(Consumer<SiteChangePlanner> forms, ImportRun run) {
        PartnerDirectory known = partnerLookup.directory(unitOfWork.user().organisation());
        return unitOfWork.inTransaction(() -> run.whole(() -> {
            // two uploads of one file take turns, so that the second finds the sites of the first
            timeZoneSettingRepository.lock();
            SiteChangePlanner changes = draft(known);
            forms.accept(changes);
            SaveResult outcome = changes.outcome();
            if (outcome instanceof SaveResult.Stored && !changes.changed().isEmpty()) {
                store(changes.changed());
            }
            return outcome;
        }));
    }

    private void store(List<Site> changed) {
        siteRepository.store(changed);
        changed.stream()
                .filter(site -> site.party().isEmpty())
                .findFirst()
                .ifPresent(own -> timeZoneSettingRepository.setIfUnset(TimeZones.of(own.region())));
        eventPublisher.publish(new SitesChangedEvent(unitOfWork.newId(), changed.size()));
    }

    /** Consumers no longer see it, and its staff can no longer sell there; false when the organisation does not keep such a site. */
    public boolean close(String id) {
        return unitOfWork.inTransaction(() -> {
            if (siteRepository.findEditable(id).isEmpty()) {
                return false;
            }
            siteRepository.close(id);
            eventPublisher.publish(new SitesChangedEvent(unitOfWork.newId(), 1));
            return true;
        });
    }

    /**
     * Sets the time zone of the console, which is that of the first own site until then; false for an unknown one.
     *
     * @param zone like Asia/Shanghai
     */
    public boolean chooseZone(String zone) {
        return ZoneId.getAvailableZoneIds().contains(zone)
                && unitOfWork.inTransaction(() -> {
                    timeZoneSettingRepository.store(zone);
                    return true;
                });
    }
}
