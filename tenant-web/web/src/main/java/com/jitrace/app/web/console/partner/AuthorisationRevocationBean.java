package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Revokes a partner's authorisation. */
@Named
@RequestScoped
public class AuthorisationRevocationBean {
    private final PartnerList list;
    private final AuthorisationService authorisationService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private String chosen = "";
    private String typed = "";

    @Inject
    AuthorisationRevocationBean(
            PartnerList list,
            AuthorisationService authorisationService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.list = list;
        this.authorisationService = authorisationService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        chosen = pageAddress.text("chosen");
    }

    /** Revokes the chosen authorisation after the partner's name was typed as a confirmation. */
    public @Nullable String revoke() {
        Optional<PartnerList.Row> row = list.revocable(pageAddress.text("partner")).stream()
                .filter(one -> one.id().equals(chosen))
                .findFirst();
        if (row.isEmpty() || !row.get().to().equalsIgnoreCase(typed.trim())) {
            return consolePageContext.refuseAt("typed", consolePageContext.say("partners.not-confirmed"));
        }
        authorisationService.revoke(chosen);
        return consolePageContext.go("partners", "partners.revoked");
    }

    public String getChosen() {
        return chosen;
    }

    public void setChosen(@Nullable String chosen) {
        this.chosen = chosen == null ? "" : chosen;
    }

    public String getTyped() {
        return typed;
    }

    public void setTyped(@Nullable String typed) {
        this.typed = typed == null ? "" : typed;
    }
}
