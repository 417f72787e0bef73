package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.quality.QualityClaimLinkService;
import com.jitrace.app.supply.quality.QualityClaimService;
import com.jitrace.app.supply.quality.QualityClaimView;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows the claims that a quality notice made against suppliers, sends them, and enters their answers. */
@Named
@RequestScoped
public class QualityClaimsBean {
    private final QualityNoticePage page;
    private final QualityClaimService qualityClaimService;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<QualityClaimView> claims;
    private @Nullable Boolean sendable;
    private @Nullable ClaimAnswerForm form;
    private String link = "";
    private String days = String.valueOf(QualityClaimService.USUAL_ANSWER_DAYS);
    private final QualityClaimLinkService qualityClaimLinkService;
    private final PartFileService partFileService;

    @Inject
    QualityClaimsBean(
            QualityNoticePage page,
            QualityClaimService qualityClaimService,
            ConsolePageContext consolePageContext,
            QualityClaimLinkService qualityClaimLinkService,
            PartFileService partFileService) {
        this.partFileService = partFileService;
        this.qualityClaimLinkService = qualityClaimLinkService;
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
        if (sendable == null) {
            sendable = page.isStaff() && qualityClaimService.canSend(page.id());
        }
        return sendable;
    }

    public boolean isNotified(QualityClaimView claim) {
        return qualityClaimService.isNotified(claim);
    }

    /** The claim of the open dialog. */
    private Optional<QualityClaimView> chosen() {
        return claims().stream()
                .filter(claim -> claim.id().equals(consolePageContext.parameter("row")))
                .findFirst();
    }

    public String supplier() {
        return chosen().map(QualityClaimView::partner).orElse("");
    }

    public @Nullable String createLink() {
        link = chosen().flatMap(claim -> qualityClaimLinkService.create(page.id(), claim.id()))
                .map(made -> consolePageContext.site() + made.address())
                .orElse("");
        return link.isEmpty() ? consolePageContext.refuse(consolePageContext.say("quality.answer.NOT_OPEN")) : null;
    }

    /** Shown only in this answer. */
    public String link() {
        return link;
    }

    public @Nullable String enter(boolean accepted) throws IOException {
        Optional<LocalisableMessage> refusal = getForm()
                .send(
                        accepted,
                        partFileService,
                        answer -> qualityClaimService.enterAnswer(
                                page.id(), consolePageContext.parameter("row"), answer));
        return refusal.isEmpty()
                ? consolePageContext.go("qualitynotice?id=" + page.id(), "quality.entered")
                : consolePageContext.refuse(refusal.get().in(consolePageContext.text()));
    }

    public ClaimAnswerForm getForm() {
        if (form == null) {
            form = new ClaimAnswerForm(chosen());
        }
        return form;
    }

    public @Nullable String send() {
        QualityClaimService.Outcome outcome =
                qualityClaimService.send(page.id(), days.matches("[0-9]{1,3}") ? Integer.parseInt(days) : 0);
        return outcome == QualityClaimService.Outcome.SENT
                ? consolePageContext.go(
                                "qualitynotice",
                                qualityClaimService.areAllNotified(page.id())
                                        ? "quality.send.SENT"
                                        : "quality.send.silent")
                        + "&id=" + page.id()
                : consolePageContext.refuse(consolePageContext.say("quality.send." + outcome));
    }

    public String getDays() {
        return days;
    }

    public void setDays(@Nullable String days) {
        this.days = days == null ? "" : days;
    }
}
