package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.signon.AllowedIdentityProviders;
import com.jitrace.app.organisation.signon.IdentityProvider;
import com.jitrace.app.organisation.signon.IdentityProviderException;
import com.jitrace.app.organisation.signon.IdentityProviderKind;
import com.jitrace.app.organisation.signon.SignOnSettingsService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.security.signin.SignOnServlet;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Single sign-on: its settings on the page of the team, and its link and faults on the sign-in page. */
@Named
@RequestScoped
public class IdentityProviderPage {
    private @Nullable Optional<IdentityProvider> present;
    private @Nullable IdentityProviderKind kind;

    private final SignOnSettingsService signOnSettingsService;
    private final AllowedIdentityProviders settings;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    IdentityProviderPage(
            SignOnSettingsService signOnSettingsService,
            AllowedIdentityProviders settings,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.signOnSettingsService = signOnSettingsService;
        this.settings = settings;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public String lastOrganisation() {
        return SignOnServlet.lastOrganisation((HttpServletRequest)
                        FacesContext.getCurrentInstance().getExternalContext().getRequest())
                .orElse("");
    }

    public String fault() {
        return consolePageContext.say(
                "provider." + pageAddress.choice("provider", IdentityProviderException.Reason.START_AGAIN));
    }

    public boolean isOffered() {
        return !user.required().has(Role.OPERATOR);
    }

    /** The allowed providers are not shown: their names would tell who else works here. */
    public boolean isOn() {
        return !settings.origins().isEmpty();
    }

    private Optional<IdentityProvider> present() {
        if (present == null) {
            present = signOnSettingsService.present();
        }
        return present;
    }

    /** The stored issuer, or "". */
    public String issuer() {
        return present().map(IdentityProvider::issuer).orElse("");
    }

    public boolean isSuspended() {
        return signOnSettingsService.isSuspended();
    }

    public List<IdentityProviderKind> kinds() {
        return List.of(IdentityProviderKind.values());
    }

    public IdentityProviderKind getKind() {
        return kind != null ? kind : present().map(IdentityProvider::kind).orElse(IdentityProviderKind.OTHER);
    }

    public void setKind(@Nullable IdentityProviderKind kind) {
        this.kind = kind;
    }

    public String start() {
        return settings.start(user.required().organisation());
    }

    public String back() {
        return settings.back(user.required().organisation()).toString();
    }

    /** What a field of the form shows: what was typed, else what is stored. */
    public String value(String field) {
        if (pageAddress.text("dialog").equals("provider")) {
            return pageAddress.text(field);
        }
        IdentityProvider shown = present()
                .orElseGet(() -> new IdentityProvider(IdentityProviderKind.OTHER, "", "", "", "profile", "", Map.of()));
        return switch (field) {
            case "issuer" -> shown.issuer();
            case "client" -> shown.clientId();
            case "claim" -> shown.claim();
            case "scopes" -> shown.scopes();
            default -> shown.groups().getOrDefault(Role.valueOf(field), "");
        };
    }

    public @Nullable String connect() {
        Map<Role, String> groups = Stream.of(Role.values())
                .filter(role -> !pageAddress.text(role.name()).isEmpty())
                .collect(Collectors.toMap(role -> role, role -> pageAddress.text(role.name())));
        Optional<String> refusal = signOnSettingsService.connect(new IdentityProvider(
                getKind(),
                pageAddress.text("issuer"),
                pageAddress.text("client"),
                pageAddress.text("secret"),
                pageAddress.text("scopes"),
                pageAddress.text("claim"),
                groups));
        return refusal.isPresent()
                ? consolePageContext.refuse(consolePageContext.say(refusal.get()))
                : consolePageContext.go("team", "provider.saved");
    }

    public String disconnect() {
        signOnSettingsService.disconnect();
        return consolePageContext.go("team", "provider.removed");
    }
}
