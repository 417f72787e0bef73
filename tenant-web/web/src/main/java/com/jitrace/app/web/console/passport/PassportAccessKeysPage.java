package com.jitrace.app.web.console.passport;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.passport.grant.PassportAccessKey;
import com.jitrace.app.passport.grant.PassportAccessKeyService;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives out and revokes the access keys of passports. */
@Named
@RequestScoped
public class PassportAccessKeysPage {
    private final PassportAccessKeyService passportAccessKeyService;
    private final SaveResultMessages saveResultMessages;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private String holder = "";
    private String audience = "";
    private String subject = "";
    private String days = "365";
    private String key = "";
    private final Map<String, Boolean> suspended = new HashMap<>();
    private @Nullable List<PassportAccessKey> grants;

    @Inject
    PassportAccessKeysPage(
            PassportAccessKeyService passportAccessKeyService,
            SaveResultMessages saveResultMessages,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.passportAccessKeyService = passportAccessKeyService;
        this.saveResultMessages = saveResultMessages;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public boolean isOffered() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    public List<PassportAccessKey> grants() {
        if (grants == null) {
            grants = passportAccessKeyService.list(pageAddress.text("q"), 0);
        }
        return grants;
    }

    public String audienceOf(PassportAccessKey grant) {
        return consolePageContext.say("passports.audience." + grant.getAudience());
    }

    /** The key that this request has made, or "". */
    public String key() {
        return key;
    }

    public @Nullable String grant() {
        return switch (passportAccessKeyService.grant(
                holder, audience, subject, days.matches("[0-9]{1,9}") ? Integer.parseInt(days) : 0)) {
            case PassportAccessKeyService.NotGranted not -> saveResultMessages.refuse(not.faults());
            case PassportAccessKeyService.Granted granted -> {
                key = granted.key();
                grants = null;
                yield null;
            }
        };
    }

    public boolean isSuspended(PassportAccessKey grant) {
        return suspended.computeIfAbsent(grant.getId(), id -> passportAccessKeyService.isSuspended(grant));
    }

    public String confirm(String id) {
        return consolePageContext.go(
                "passportkeys",
                passportAccessKeyService.confirm(id) ? "passports.grant-confirmed" : "passports.revoked-already");
    }

    public String revoke(String id) {
        return consolePageContext.go(
                "passportkeys",
                passportAccessKeyService.revoke(id) ? "passports.revoked" : "passports.revoked-already");
    }

    public String getHolder() {
        return holder;
    }

    public void setHolder(@Nullable String holder) {
        this.holder = holder == null ? "" : holder.strip();
    }

    public String getAudience() {
        return audience;
    }

    public void setAudience(@Nullable String audience) {
        this.audience = audience == null ? "" : audience.strip();
    }

    public String getSubject() {
        return subject;
    }

    public void setSubject(@Nullable String subject) {
        this.subject = subject == null ? "" : subject.strip();
    }

    public String getDays() {
        return days;
    }

    public void setDays(@Nullable String days) {
        this.days = days == null ? "" : days.strip();
    }
}
