package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.quality.Claim;
import com.jitrace.app.supply.quality.SendingClaims;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the claims that a quality notice made against suppliers, and sends them. */
@Named
@RequestScoped
public class ClaimsForm {
    private final QualityNoticePage page;
    private final SendingClaims sending;
    private final Shell shell;
    private @Nullable List<Claim> claims;
    private String days = String.valueOf(SendingClaims.USUAL_ANSWER_DAYS);

    @Inject
    ClaimsForm(QualityNoticePage page, SendingClaims sending, Shell shell) {
        this.page = page;
        this.sending = sending;
        this.shell = shell;
    }

    public List<Claim> claims() {
        if (claims == null) {
            claims = page.isGiven() ? List.of() : sending.of(page.id());
        }
        return claims;
    }

    public boolean isSendable() {
        return page.notice().isOpen() && page.notice().fromParty().isEmpty() && claims().isEmpty() && page.isStaff();
    }

    public @Nullable String send() {
        SendingClaims.Outcome outcome =
                sending.send(page.id(), days.matches("[0-9]{1,3}") ? Integer.parseInt(days) : 0);
        return outcome == SendingClaims.Outcome.SENT
                ? shell.go("qualitynotice", "quality.send.SENT") + "&id=" + page.id()
                : shell.refuse(shell.say("quality.send." + outcome));
    }

    public String getDays() {
        return days;
    }

    public void setDays(@Nullable String days) {
        this.days = days == null ? "" : days;
    }
}
