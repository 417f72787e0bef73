package com.jitrace.app.web.console.quality;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.quality.Claim;
import com.jitrace.app.supply.quality.HandlingNotices;
import com.jitrace.app.supply.quality.NoticeRecall;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.ReadingNotices;
import com.jitrace.app.supply.quality.SendingClaims;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.web.console.insight.TraceNames;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.trace.ReachLines;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows one quality notice with the goods concerned, the steps taken and the possible ones. */
@Named
@RequestScoped
public class QualityNoticePage {
    private final ReadingNotices reading;
    private final HandlingNotices handling;
    private final ReachLines lines;
    private final CurrentUser user;
    private final Shell shell;

    @Inject
    private RecallWordsForm wordsForm;

    @Inject
    private TraceNames names;

    @Inject
    private SendingClaims sending;

    private @Nullable List<Claim> claims;
    private String days = String.valueOf(SendingClaims.USUAL_ANSWER_DAYS);
    private String reason = "";
    private String remedy = "";
    private String closing = "";
    private @Nullable Optional<ReadingNotices.View> view;

    @Inject
    @SuppressWarnings("NullAway.Init")
    QualityNoticePage(
            ReadingNotices reading, HandlingNotices handling, ReachLines lines, CurrentUser user, Shell shell) {
        this.reading = reading;
        this.handling = handling;
        this.lines = lines;
        this.user = user;
        this.shell = shell;
    }

    public record Step(String what, String by, String when, String words) {}

    /** A manufacturer and when it received the notice. */
    public record Told(String manufacturer, String when) {}

    public String id() {
        return shell.parameter("id");
    }

    private Optional<ReadingNotices.View> view() {
        if (view == null) {
            view = reading.find(id());
        }
        return view;
    }

    private QualityNotice notice() {
        return view().orElseThrow().notice();
    }

    public boolean isFound() {
        return view().isPresent();
    }

    public boolean isGiven() {
        return notice().state() == QualityNotice.State.GIVEN;
    }

    public String about() {
        return notice().about();
    }

    public String state() {
        return shell.say(stateKey(notice(), reading.readRecall(notice())));
    }

    static String stateKey(QualityNotice notice, NoticeRecall recall) {
        return switch (recall) {
            case NONE, WAITING -> "quality.state." + notice.state();
            case APPROVED, DECLINED -> "quality.recall." + recall;
        };
    }

    public String severity() {
        return shell.say("quality.severity." + notice().finding().severity());
    }

    public String from() {
        return notice().fromParty().isEmpty() ? notice().writtenByName() : names.party(notice().fromParty());
    }

    public String when() {
        return shell.minute(notice().writtenAt());
    }

    public String words() {
        return notice().finding().words();
    }

    public String todo() {
        return notice().finding().remedy();
    }

    public String items() {
        return view().orElseThrow().goods().items().stream()
                .map(some -> shell.items(some.name()))
                .collect(Collectors.joining(", "));
    }

    public List<ReachLines.Line> lines() {
        return isGiven() ? List.of() : lines.of(reading.reach(view().orElseThrow()));
    }

    public List<Step> steps() {
        return view().orElseThrow().steps().stream()
                .map(step -> new Step(
                        shell.say("quality.step." + step.state()),
                        step.byName(),
                        shell.minute(step.doneAt()),
                        step.words()))
                .toList();
    }

    public List<Told> told() {
        return view().orElseThrow().told().stream()
                .map(one -> new Told(
                        one.manufacturer(),
                        one.toldAt() == 0 ? shell.say("quality.not-told") : shell.minute(one.toldAt())))
                .toList();
    }

    public boolean isHoldable() {
        return notice().isHoldable() && (isAdmin() || user.required().has(Role.BRAND_USER));
    }

    public boolean isRecallable() {
        return isClosable() && reading.readRecall(notice()).canBeAsked();
    }

    public boolean isClosable() {
        return notice().isOpen() && isAdmin();
    }

    private boolean isAdmin() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    public List<Claim> claims() {
        if (claims == null) {
            claims = isGiven() ? List.of() : sending.of(id());
        }
        return claims;
    }

    public boolean isSendable() {
        return notice().isOpen()
                && notice().fromParty().isEmpty()
                && claims().isEmpty()
                && (isAdmin() || user.required().has(Role.BRAND_USER));
    }

    public @Nullable String send() {
        SendingClaims.Outcome outcome = sending.send(id(), days.matches("[0-9]{1,3}") ? Integer.parseInt(days) : 0);
        return outcome == SendingClaims.Outcome.SENT
                ? shell.go("qualitynotice", "quality.send.SENT") + "&id=" + id()
                : shell.refuse(shell.say("quality.send." + outcome));
    }

    public @Nullable String hold() {
        return tell(handling.hold(id()), "quality.hold-done");
    }

    public @Nullable String recall() {
        Optional<RecallNotice> notice = wordsForm.notice(reason, remedy);
        if (notice.isEmpty()) {
            return shell.refuse(shell.say("recalls.words", RecallsPage.CHARACTERS_MAX));
        }
        return tell(handling.askRecall(id(), notice.get()), "quality.recall-done");
    }

    public @Nullable String close() {
        return tell(handling.close(id(), closing), "quality.close-done");
    }

    private @Nullable String tell(HandlingNotices.Outcome outcome, String key) {
        if (outcome instanceof HandlingNotices.Done done) {
            return shell.go("qualitynotice", key, done.made().size()) + "&id=" + id();
        }
        String why = outcome instanceof HandlingNotices.NotDone not ? not.code() : "quality.none";
        return shell.refuse(shell.say(why));
    }

    public String getReason() {
        return reason;
    }

    public void setReason(@Nullable String reason) {
        this.reason = reason == null ? "" : reason;
    }

    public String getRemedy() {
        return remedy;
    }

    public void setRemedy(@Nullable String remedy) {
        this.remedy = remedy == null ? "" : remedy;
    }

    public String getClosing() {
        return closing;
    }

    public void setClosing(@Nullable String closing) {
        this.closing = closing == null ? "" : closing;
    }

    public String getDays() {
        return days;
    }

    public void setDays(@Nullable String days) {
        this.days = days == null ? "" : days;
    }
}
