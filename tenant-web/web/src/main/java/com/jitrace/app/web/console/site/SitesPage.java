package com.jitrace.app.web.console.site;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteForm;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Adds, changes and closes sites. */
@Named
@RequestScoped
public class SitesPage {
    private final SiteService siteService;
    private final SiteList list;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private String name = "";
    private String region = "";
    private String city = "";
    private String gln = "";
    private String link = "";
    private String partner = "";
    private String kind = Site.Kind.SHOP.name();

    @Inject
    SitesPage(
            SiteService siteService,
            SiteList list,
            SaveResultMessages saveResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.siteService = siteService;
        this.list = list;
        this.saveResultMessages = saveResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        for (Site site : list.chosen()) {
            name = site.name();
            kind = site.kind().name();
            region = AreaHierarchy.asTyped(
                    site.region(), consolePageContext.text().language());
            city = site.city();
            gln = site.gln();
            link = site.link();
            partner = site.party().value();
        }
    }

    public @Nullable String save() {
        return saveResultMessages.tell(
                "sites",
                "sites.saved",
                siteService.save(pageAddress.text("id"), new SiteForm(name, kind, region, city, gln, link, partner)));
    }

    public @Nullable String close() {
        return siteService.close(pageAddress.text("id"))
                ? consolePageContext.go("sites", "sites.closed")
                : consolePageContext.refuse(consolePageContext.say("sites.unknown"));
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }

    public String getKind() {
        return kind;
    }

    public void setKind(@Nullable String kind) {
        this.kind = kind == null ? "" : kind;
    }

    public String getRegion() {
        return region;
    }

    public void setRegion(@Nullable String region) {
        this.region = region == null ? "" : region;
    }

    public String getCity() {
        return city;
    }

    public void setCity(@Nullable String city) {
        this.city = city == null ? "" : city;
    }

    public String getGln() {
        return gln;
    }

    public void setGln(@Nullable String gln) {
        this.gln = gln == null ? "" : gln;
    }

    public String getLink() {
        return link;
    }

    public void setLink(@Nullable String link) {
        this.link = link == null ? "" : link;
    }

    public String getPartner() {
        return partner;
    }

    public void setPartner(@Nullable String partner) {
        this.partner = partner == null ? "" : partner;
    }
}
