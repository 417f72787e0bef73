package com.jitrace.app.web.console.account;

import com.jitrace.app.governance.ApplicantStatusService;
import com.jitrace.app.governance.ApplicantStatusService.Stage;
import com.jitrace.app.governance.BrandApplication;
import com.jitrace.app.web.console.layout.Shell;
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
public class ApplicationPage {
    private final ApplicantStatusService applicantStatusService;
    private final AnonymousRateLimits rateLimits;
    private final Shell shell;
    private @Nullable Optional<ApplicantStatusService.Standing> standing;
    private String login = "";

    @Inject
    ApplicationPage(ApplicantStatusService applicantStatusService, AnonymousRateLimits rateLimits, Shell shell) {
        this.applicantStatusService = applicantStatusService;
        this.rateLimits = rateLimits;
        this.shell = shell;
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
                        .map(step -> new Step(shell.say("application.step." + step), state(step, now)))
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
            case RECEIVED -> shell.say("application.now.RECEIVED", application.domain());
            case OPENED ->
                isLoginTaken()
                        ? shell.say("application.now.OPENED", application.login())
                        : shell.say("application.now.OPENED-other");
            default -> shell.say("application.now." + stage());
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
                .map(known -> shell.say("application.signatures", known.signed(), known.needed()))
                .orElse("");
    }

    /** Whether the requested sign-in name was taken in the meantime. */
    public boolean isLoginTaken() {
        return standing().filter(known -> !known.loginFree()).isPresent();
    }

    /** The address of this page, which the applicant should keep. */
    public String address() {
        return shell.site() + "/console/application.xhtml?key=" + getKey();
    }

    public @Nullable String look() {
        long wait = rateLimits.lookForProof(shell.address());
        if (wait > 0) {
            return shell.refuse(shell.say("apply.wait", wait));
        }
        standing = applicantStatusService.prove(getKey());
        return stage().equals(Stage.RECEIVED.name())
                ? shell.refuse(shell.say("application.not-found"))
                : go("application.found");
    }

    public @Nullable String open() {
        long wait = rateLimits.useLink(shell.address());
        if (wait > 0) {
            return shell.refuse(shell.say("apply.wait", wait));
        }
        ApplicantStatusService.Opening outcome = applicantStatusService.open(getKey(), login);
        return outcome instanceof ApplicantStatusService.NotInvited not
                ? shell.refuse(shell.say(not.code()))
                : "/console/join.xhtml?faces-redirect=true&token=" + ((ApplicantStatusService.Invited) outcome).token();
    }

    private String go(String notice) {
        return shell.go("application", notice) + "&key=" + getKey();
    }

    /** Read from the request itself, from the address or the form: which fields the page has depends on it before Faces reads them. */
    public String getKey() {
        return shell.parameter("key");
    }

    public String getLogin() {
        return login;
    }

    public void setLogin(@Nullable String login) {
        this.login = login == null ? "" : login;
    }
}
