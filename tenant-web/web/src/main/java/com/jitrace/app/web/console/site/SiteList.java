package com.jitrace.app.web.console.site;

import com.jitrace.app.geo.Areas;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.site.ManagingSites;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.StaffingSites;
import com.jitrace.app.web.console.insight.Phrases;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the organisation's sites with their staff. */
@Named
@RequestScoped
public class SiteList {
    private final ManagingSites managing;
    private final StaffingSites staffing;
    private final Phrases phrases;
    private final Here here;
    private final Shell shell;
    private @Nullable List<Site> all;
    private @Nullable Map<String, List<Team.Member>> staff;

    @Inject
    SiteList(ManagingSites managing, StaffingSites staffing, Phrases phrases, Here here, Shell shell) {
        this.managing = managing;
        this.staffing = staffing;
        this.phrases = phrases;
        this.here = here;
        this.shell = shell;
    }

    private List<Site> all() {
        if (all == null) {
            all = managing.all();
        }
        return all;
    }

    public List<Site> rows() {
        return all().stream()
                .filter(site -> here.text("partner").isEmpty() || site.party().equals(here.text("partner")))
                .sorted(Comparator.comparing(Site::closed)
                        .thenComparing(site -> !site.party().isEmpty()))
                .toList();
    }

    /** The site that the address names, for the dialogs; none or one. */
    public List<Site> chosen() {
        return here.text("id").isEmpty()
                ? List.of()
                : all().stream()
                        .filter(site -> site.id().equals(here.text("id")))
                        .toList();
    }

    public String where(Site site) {
        return Regions.withCity(site.city(), site.region(), shell.text().language());
    }

    /** As the import reads it back. */
    public String regionCode(Site site) {
        return Areas.onChain(site.region());
    }

    /** The partner that runs it, or who listed it; "" for an own site. */
    public String owner(Site site) {
        if (!site.party().isEmpty()) {
            return phrases.party(site.party());
        }
        return site.editable() ? "" : shell.say("sites.by-brand");
    }

    public List<Team.Member> staff(Site site) {
        if (staff == null) {
            staff = staffing.staff();
        }
        return staff.getOrDefault(site.id(), List.of());
    }

    public String staffNames(Site site) {
        return phrases.some(staff(site).stream().map(Team.Member::name).toList());
    }
}
