package com.jitrace.app.organisation.site;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.partner.Partner;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFile;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.app.table.UnreadableTable;
import com.jitrace.app.text.Sentence;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Adds, changes and closes the signed-in organisation's sites, and those that a brand lists for its partners. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ManagingSites {
    public static final int FILE_ROWS_MAX = 5_000;
    static final int SITES_MAX = 10_000;

    private final UnitOfWork unitOfWork;
    private final Sites sites;
    private final Partners partners;
    private final Events events;

    @Inject
    ManagingSites(UnitOfWork unitOfWork, Sites sites, Partners partners, Events events) {
        this.unitOfWork = unitOfWork;
        this.sites = sites;
        this.partners = partners;
        this.events = events;
    }

    /** By name. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
    public List<Site> all() {
        return sites.all(unitOfWork.user().organisation());
    }

    /**
     * Stores a site; one that was closed is open again.
     *
     * @param id of the site to change, or ""
     */
    public ListOutcome save(String id, SiteForm form) {
        return change(changes -> changes.add(0, id, form, Set.of()), List.of());
    }

    /** Stores each row of a file, or none. Sites that it does not name stay as they are. */
    public ListOutcome take(byte[] bytes) {
        try {
            FieldFile file = FieldFile.read(bytes, FILE_ROWS_MAX, SiteForm.HEADERS, List.of("name"));
            Set<String> missing = new HashSet<>(SiteForm.HEADERS.keySet());
            missing.removeAll(file.rows().getFirst().cells().keySet());
            return change(
                    changes -> file.rows().forEach(row -> changes.add(row.line(), "", SiteForm.of(row), missing)),
                    file.notes());
        } catch (UnreadableTable e) {
            return ListOutcome.NotStored.of(e);
        }
    }

    private ListOutcome change(Consumer<SiteChanges> forms, List<Sentence> notes) {
        List<Partner> known = partners.all(unitOfWork.user().organisation());
        return unitOfWork.inOwnDatabase(session -> {
            // two uploads of one file take turns, so that the second finds the sites of the first
            Sql.of("INSERT INTO console_zone (id, zone) VALUES (1, '') ON DUPLICATE KEY UPDATE id = id")
                    .execute(session);
            SiteChanges changes =
                    new SiteChanges(new SiteRows(session).where(Sql.of("copied = 0")), known, unitOfWork::newId);
            forms.accept(changes);
            ListOutcome outcome = changes.outcome(notes);
            if (outcome instanceof ListOutcome.Stored && !changes.changed().isEmpty()) {
                new SiteRows(session).store(changes.changed());
                changes.changed().stream()
                        .filter(site -> site.party().isEmpty())
                        .findFirst()
                        .ifPresent(own -> Sql.of(
                                        "UPDATE console_zone SET zone = ? WHERE zone = ''",
                                        TimeZones.of(own.region()).getId())
                                .execute(session));
                events.publish(
                        session,
                        new SitesChanged(unitOfWork.newId(), changes.changed().size()));
            }
            return outcome;
        });
    }

    /** Consumers no longer see it, and its staff can no longer sell there; false when the organisation does not keep such a site. */
    public boolean close(String id) {
        return unitOfWork.inOwnDatabase(session -> {
            Sql editable = Sql.of("id = ? AND copied = 0", Sql.ascii(id));
            if (new SiteRows(session).where(editable).isEmpty()) {
                return false;
            }
            Sql.of("UPDATE site SET closed = 1 WHERE ?", editable).execute(session);
            events.publish(session, new SitesChanged(unitOfWork.newId(), 1));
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
                && unitOfWork.inOwnDatabase(session -> {
                    Sql.of("REPLACE INTO console_zone (id, zone) VALUES (1, ?)", zone)
                            .execute(session);
                    return true;
                });
    }
}
