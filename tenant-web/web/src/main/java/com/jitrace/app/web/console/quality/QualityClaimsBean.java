package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.quality.QualityClaimService;
import com.jitrace.app.supply.quality.QualityClaimView;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the claims that a quality notice made against suppliers, and sends them. */
@Named
@RequestScoped
public class QualityClaimsBean {
    private final QualityNoticePage page;
    private final QualityClaimService qualityClaimService;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<QualityClaimView> claims;
    private String days = String.valueOf(QualityClaimService.USUAL_ANSWER_DAYS);

    @Inject
    QualityClaimsBean(
            QualityNoticePage page, QualityClaimService qualityClaimService, ConsolePageContext consolePageContext) {
        this.page = page;
        this.qualityClaimService = qualityClaimService;
        this.consolePageContext = consolePageContext;
    }

    public List<QualityClaimView> claims() {
        if (claims == null) {
            claims = page.isGiven() ? List.of() : qualityClaimService.of(page.id());
        }
        return claims;
    }

    public boolean isSendable() {
        return page.notice().isOpen() && page.notice().fromParty().isEmpty() && claims().isEmpty() && page.isStaff();
    }

    public @Nullable String send() {
        QualityClaimService.Outcome outcome =
                qualityClaimService.send(page.id(), days.matches("[0-9]{1,3}") ? Integer.parseInt(days) : 0);
        return outcome == QualityClaimService.Outcome.SENT
                ? consolePageContext.go("qualitynotice", "quality.send.SENT") + "&id=" + page.id()
                : consolePageContext.refuse(consolePageContext.say("quality.send." + outcome));
    }

    public String getDays() {
        return days;
    }

    public void setDays(@Nullable String days) {
        this.days = days == null ? "" : days;
    }
}
