package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.ApiKeySettings;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.OwnPasswordService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The user's own password and API keys. */
@Named
@RequestScoped
public class AccountPage {
    private final OwnPasswordService ownPasswordService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private String old = "";
    private String wanted = "";
    private String label = "";
    private List<String> scopes = List.of();
    private int days = 90;
    private String secret = "";

    @Inject
    private ApiKeyService apiKeyService;

    @Inject
    private AccountService accountService;

    @Inject
    AccountPage(OwnPasswordService ownPasswordService, CurrentUser user, ConsolePageContext consolePageContext) {
        this.ownPasswordService = ownPasswordService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    public record Choice(String id, String label) {}

    /** Whether the user can have API keys; auditors and salespeople cannot. */
    public boolean isKeysToo() {
        return !user.required().has(Role.AUDITOR) && !user.required().has(Role.SALESPERSON) && !isFederated();
    }

    public boolean isFederated() {
        return accountService.isFederated(user.required().accountId());
    }

    public @Nullable String changePassword() {
        Optional<String> fault = ownPasswordService.changePassword(old, wanted);
        if (fault.isPresent()) {
            return consolePageContext.refuse(consolePageContext.say(fault.get()));
        }
        // the change ended this session too, so the message and the language for the sign-in page need a new one
        String language = consolePageContext.text().language().tag();
        consolePageContext.signOut();
        return consolePageContext.go("signin", "password.changed") + "&lang=" + language;
    }

    public List<ApiKeyService.Key> keys() {
        return apiKeyService.own();
    }

    public String purposes(ApiKeyService.Key key) {
        return key.scopes().stream()
                .sorted()
                .map(scope -> consolePageContext.say("scope." + scope.name()))
                .collect(Collectors.joining(", "));
    }

    public String lastUse(ApiKeyService.Key key) {
        return key.usedAt() == 0 ? consolePageContext.say("keys.unused") : consolePageContext.minute(key.usedAt());
    }

    public @Nullable String rotate(String id) {
        secret = apiKeyService.rotate(id).orElse("");
        return secret.isEmpty() ? consolePageContext.refuse(consolePageContext.say("keys.not-rotated")) : null;
    }

    public List<Choice> scopeChoices() {
        return Arrays.stream(ApiKeyScope.values())
                .map(scope -> new Choice(scope.name(), consolePageContext.say("scope." + scope.name())))
                .toList();
    }

    public @Nullable String createKey() {
        Set<String> known =
                Arrays.stream(ApiKeyScope.values()).map(ApiKeyScope::name).collect(Collectors.toSet());
        Set<ApiKeyScope> chosen = scopes.stream()
                .filter(known::contains)
                .map(ApiKeyScope::valueOf)
                .collect(Collectors.toSet());
        if (label.isBlank()
                || label.length() > 100
                || chosen.isEmpty()
                || days < 1
                || days > ApiKeySettings.VALID_MAX.toDays()) {
            return consolePageContext.refuse(
                    consolePageContext.say("keys.incomplete", ApiKeySettings.VALID_MAX.toDays()));
        }
        Optional<String> key = apiKeyService.create(new ApiKeySettings(label, chosen, Duration.ofDays(days)));
        secret = key.orElse("");
        return key.isPresent() ? null : consolePageContext.refuse(consolePageContext.say("keys.too-many"));
    }

    /** The secret of the new key; shown only in this answer. */
    public String secret() {
        return secret;
    }

    public @Nullable String revoke(String id) {
        return apiKeyService.revokeOwn(id)
                ? consolePageContext.go("account", "keys.revoked")
                : consolePageContext.refuse(consolePageContext.say("keys.unknown"));
    }

    public List<String> getScopes() {
        return scopes;
    }

    public void setScopes(List<String> scopes) {
        this.scopes = List.copyOf(scopes);
    }

    public String getOld() {
        return "";
    }

    public void setOld(@Nullable String old) {
        this.old = old == null ? "" : old;
    }

    public String getWanted() {
        return "";
    }

    public void setWanted(@Nullable String wanted) {
        this.wanted = wanted == null ? "" : wanted;
    }

    public String getLabel() {
        return label;
    }

    public void setLabel(@Nullable String label) {
        this.label = label == null ? "" : label;
    }

    public int getDays() {
        return days;
    }

    public void setDays(int days) {
        this.days = days;
    }
}
