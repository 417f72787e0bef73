package com.jitrace.app.web.console.site;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.organisation.site.SiteStaffService;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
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
    private final SiteService siteService;
    private final SiteStaffService siteStaffService;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<Site> all;
    private @Nullable Map<String, List<TeamService.Member>> staff;

    @Inject
    SiteList(
            SiteService siteService,
            SiteStaffService siteStaffService,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.siteService = siteService;
        this.siteStaffService = siteStaffService;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    private List<Site> all() {
        if (all == null) {
            all = siteService.all();
        }
        return all;
    }

    public List<Site> rows() {
        return all().stream()
                .filter(site -> pageAddress.text("partner").isEmpty()
                        || site.party().value().equals(pageAddress.text("partner")))
                .sorted(Comparator.comparing(Site::closed)
                        .thenComparing(site -> !site.party().isEmpty()))
                .toList();
    }

    /** The site that the address names, for the dialogs; none or one. */
    public List<Site> chosen() {
        return pageAddress.text("id").isEmpty()
                ? List.of()
                : all().stream()
                        .filter(site -> site.id().equals(pageAddress.text("id")))
                        .toList();
    }

    public String where(Site site) {
        return Regions.withCity(
                site.city(), site.region(), consolePageContext.text().language());
    }

    /** As the import reads it back. */
    public String regionCode(Site site) {
        return AreaHierarchy.onChain(site.region());
    }

    /** The partner that runs it, or who listed it; "" for an own site. */
    public String owner(Site site) {
        if (!site.party().isEmpty()) {
            return partyPlaceAndTimeWording.party(site.party().value());
        }
        return site.editable() ? "" : consolePageContext.say("sites.by-brand");
    }

    public List<TeamService.Member> staff(Site site) {
        if (staff == null) {
            staff = siteStaffService.staff();
        }
        return staff.getOrDefault(site.id(), List.of());
    }

    public String staffNames(Site site) {
        return partyPlaceAndTimeWording.some(
                staff(site).stream().map(TeamService.Member::name).toList());
    }
}
