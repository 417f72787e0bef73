package com.jitrace.app.web.console.site;

import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.web.console.layout.Shell;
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
public class ZonePage {
    private String zone = "";
    private final SiteService siteService;
    private final Shell shell;

    @Inject
    ZonePage(SiteService siteService, Shell shell) {
        this.siteService = siteService;
        this.shell = shell;
    }

    @PostConstruct
    void load() {
        zone = shell.zone().getId();
    }

    /** Those that are named after a place, and the present one. */
    public List<String> zones() {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.matches("(Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific)/.*|UTC")
                        || id.equals(shell.zone().getId()))
                .sorted()
                .toList();
    }

    public @Nullable String save() {
        return siteService.chooseZone(zone)
                ? shell.go("zone", "sites.zone-saved")
                : shell.refuseAt("zone", shell.say("table.zone-unknown"));
    }

    public String getZone() {
        return zone;
    }

    public void setZone(@Nullable String zone) {
        this.zone = zone == null ? "" : zone.strip();
    }
}
