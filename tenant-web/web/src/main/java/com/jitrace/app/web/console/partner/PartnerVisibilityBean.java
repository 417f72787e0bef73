package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.PartnerVisibilityService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Part of the partners' page: sets which partners can see each other. */
@Named
@RequestScoped
public class PartnerVisibilityBean {
    private final PartnerVisibilityService partnerVisibilityService;

    private final ConsolePageContext consolePageContext;
    private String viewer = "";
    private List<String> others = List.of();

    @Inject
    PartnerVisibilityBean(PartnerVisibilityService partnerVisibilityService, ConsolePageContext consolePageContext) {

        this.partnerVisibilityService = partnerVisibilityService;

        this.consolePageContext = consolePageContext;
    }

    /** The partners that one partner can see. */
    public record Sight(String name, String seen) {}

    public List<Sight> sights() {
        return partnerVisibilityService.allShown().entrySet().stream()
                .map(one -> new Sight(one.getKey(), String.join(", ", one.getValue())))
                .toList();
    }

    public @Nullable String show() {
        return partnerVisibilityService.show(new PartyId(viewer), Set.copyOf(others))
                ? consolePageContext.go("partners", "partners.shown")
                : consolePageContext.refuse(consolePageContext.say("partners.sees-bad"));
    }

    public String getViewer() {
        return viewer;
    }

    public void setViewer(@Nullable String viewer) {
        this.viewer = viewer == null ? "" : viewer;
    }

    public List<String> getOthers() {
        return others;
    }

    public void setOthers(List<String> others) {
        this.others = List.copyOf(others);
    }
}
