package com.jitrace.app.web.console.site;

import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sets the organisation's time zone. */
@Named
@RequestScoped
public class TimeZonePage {
    private String zone = "";
    private final SiteService siteService;
    private final ConsolePageContext consolePageContext;

    @Inject
    TimeZonePage(SiteService siteService, ConsolePageContext consolePageContext) {
        this.siteService = siteService;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void load() {
        zone = consolePageContext.zone().getId();
    }

    /** Those that are named after a place, and the present one. */
    public List<String> zones() {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.matches("(Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific)/.*|UTC")
                        || id.equals(consolePageContext.zone().getId()))
                .sorted()
                .toList();
    }

    public @Nullable String save() {
        return siteService.chooseZone(zone)
                ? consolePageContext.go("zone", "sites.zone-saved")
                : consolePageContext.refuseAt("zone", consolePageContext.say("table.zone-unknown"));
    }

    public String getZone() {
        return zone;
    }

    public void setZone(@Nullable String zone) {
        this.zone = zone == null ? "" : zone.strip();
    }
}
