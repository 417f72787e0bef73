package com.jitrace.app.web.console.account;

import com.jitrace.app.governance.ApplicantStatusService;
import com.jitrace.app.governance.ApplicantStatusService.Stage;
import com.jitrace.app.governance.BrandApplication;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The applicant's page about an application: its progress and the next step. */
@Named
@RequestScoped
public class ApplicationStatusPage {
    private final ApplicantStatusService applicantStatusService;
    private final AnonymousRateLimits rateLimits;
    private final ConsolePageContext consolePageContext;
    private @Nullable Optional<ApplicantStatusService.Standing> standing;
    private String login = "";

    @Inject
    ApplicationStatusPage(
            ApplicantStatusService applicantStatusService,
            AnonymousRateLimits rateLimits,
            ConsolePageContext consolePageContext) {
        this.applicantStatusService = applicantStatusService;
        this.rateLimits = rateLimits;
        this.consolePageContext = consolePageContext;
    }

    /**
     * One step of the progress.
     *
     * @param state done, now or later
     */
    public record Step(String label, String state) {}

    private Optional<ApplicantStatusService.Standing> standing() {
        if (standing == null) {
            standing = getKey().isEmpty() ? Optional.empty() : applicantStatusService.look(getKey());
        }
        return standing;
    }

    public boolean isKnown() {
        return standing().isPresent();
    }

    /** Name of the stage; "" for an unknown key. */
    public String stage() {
        return standing().map(known -> known.stage().name()).orElse("");
    }

    public @Nullable BrandApplication application() {
        return standing().map(ApplicantStatusService.Standing::application).orElse(null);
    }

    /** The steps; empty for a declined application. */
    public List<Step> steps() {
        Stage now = standing().map(ApplicantStatusService.Standing::stage).orElse(Stage.DECLINED);
        return now == Stage.DECLINED
                ? List.of()
                : Stream.of(Stage.RECEIVED, Stage.PROVED, Stage.ADMITTED, Stage.OPENED)
                        .map(step -> new Step(consolePageContext.say("application.step." + step), state(step, now)))
                        .toList();
    }

    private static String state(Stage step, Stage now) {
        if (step.compareTo(now) <= 0) {
            return "done";
        }
        Stage next = switch (now) {
            case RECEIVED -> Stage.PROVED;
            case PROVED, PROPOSED -> Stage.ADMITTED;
            default -> Stage.OPENED;
        };
        return step == next ? "now" : "later";
    }

    /** The next step, in a sentence. */
    public String next() {
        BrandApplication application = application();
        if (application == null) {
            return "";
        }
        return switch (Stage.valueOf(stage())) {
            case RECEIVED -> consolePageContext.say("application.now.RECEIVED", application.domain());
            case OPENED ->
                isLoginTaken()
                        ? consolePageContext.say("application.now.OPENED", application.login())
                        : consolePageContext.say("application.now.OPENED-other");
            default -> consolePageContext.say("application.now." + stage());
        };
    }

    /** Whether the progress may change without an action of the applicant. */
    public boolean isPending() {
        return List.of(Stage.RECEIVED, Stage.PROVED, Stage.PROPOSED).stream()
                .anyMatch(one -> one.name().equals(stage()));
    }

    public int signed() {
        return standing().map(ApplicantStatusService.Standing::signed).orElse(0);
    }

    /** How many operators have signed, in words. */
    public String signatures() {
        return standing()
                .map(known -> consolePageContext.say("application.signatures", known.signed(), known.needed()))
                .orElse("");
    }

    /** Whether the requested sign-in name was taken in the meantime. */
    public boolean isLoginTaken() {
        return standing().filter(known -> !known.loginFree()).isPresent();
    }

    /** The address of this page, which the applicant should keep. */
    public String address() {
        return consolePageContext.site() + SecretLinkPurpose.APPLICATION.address(getKey());
    }

    public @Nullable String look() {
        long wait = rateLimits.lookForProof(consolePageContext.address());
        if (wait > 0) {
            return consolePageContext.refuse(consolePageContext.say("apply.wait", wait));
        }
        standing = applicantStatusService.prove(getKey());
        return stage().equals(Stage.RECEIVED.name())
                ? consolePageContext.refuse(consolePageContext.say("application.not-found"))
                : consolePageContext.goToLink(SecretLinkPurpose.APPLICATION, getKey(), "application.found");
    }

    public @Nullable String open() {
        long wait = rateLimits.useLink(consolePageContext.address());
        if (wait > 0) {
            return consolePageContext.refuse(consolePageContext.say("apply.wait", wait));
        }
        ApplicantStatusService.Opening outcome = applicantStatusService.open(getKey(), login);
        return outcome instanceof ApplicantStatusService.NotInvited not
                ? consolePageContext.refuse(consolePageContext.say(not.code()))
                : consolePageContext.goToLink(
                        SecretLinkPurpose.INVITATION, ((ApplicantStatusService.Invited) outcome).token());
    }

    /** Read from the request itself, from the link or the form: which fields the page has depends on it before Faces reads them. */
    public String getKey() {
        return consolePageContext.linkSecret();
    }

    public String getLogin() {
        return login;
    }

    public void setLogin(@Nullable String login) {
        this.login = login == null ? "" : login;
    }
}
