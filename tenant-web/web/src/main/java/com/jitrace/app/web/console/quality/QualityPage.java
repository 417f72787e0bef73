package com.jitrace.app.web.console.quality;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.supply.quality.FaultDescription;
import com.jitrace.app.supply.quality.GivingNotices;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.ReadingNotices;
import com.jitrace.app.supply.quality.SendingClaims;
import com.jitrace.app.supply.quality.Severity;
import com.jitrace.app.web.console.insight.TraceNames;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists quality notices and creates new ones. */
@Named
@RequestScoped
public class QualityPage {
    private final GivingNotices giving;
    private final ReadingNotices reading;
    private final TraceNames names;
    private final CurrentUser user;
    private final Shell shell;

    @Inject
    private SendingClaims claims;

    private boolean sent = true;
    private @Nullable String of;
    private String words = "";
    private String remedy = "";
    private String severity = "";
    private @Nullable List<Row> rows;

    @Inject
    QualityPage(GivingNotices giving, ReadingNotices reading, TraceNames names, CurrentUser user, Shell shell) {
        this.giving = giving;
        this.reading = reading;
        this.names = names;
        this.user = user;
        this.shell = shell;
    }

    public record Row(
            String id, String about, String severity, String from, String when, String state, List<String> answers) {}

    public List<Row> rows() {
        if (rows == null) {
            Map<String, List<SendingClaims.Standing>> standings =
                    Stream.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR).anyMatch(user.required()::has)
                            ? claims.standings()
                            : Map.of();
            rows = reading.all().stream()
                    .map(notice -> row(notice, standings.getOrDefault(notice.id(), List.of())))
                    .toList();
        }
        return rows;
    }

    private Row row(QualityNotice notice, List<SendingClaims.Standing> standings) {
        return new Row(
                notice.id(),
                notice.about(),
                shell.say("quality.severity." + notice.finding().severity()),
                notice.fromParty().isEmpty() ? notice.writtenByName() : names.party(notice.fromParty()),
                shell.minute(notice.enteredAt()),
                shell.say(QualityNoticePage.stateKey(notice, reading.readRecall(notice))),
                standings.stream()
                        .map(one -> one.supplier() + ": " + shell.say("quality.claim." + one.state()))
                        .toList());
    }

    public boolean isGiver() {
        SignedIn who = user.required();
        return isSupplier() || who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER);
    }

    public boolean isSupplier() {
        return user.required().has(Role.SUPPLIER);
    }

    public Severity[] severities() {
        return Severity.values();
    }

    public @Nullable String give() {
        FaultDescription finding;
        try {
            finding = new FaultDescription(words.trim(), remedy.trim(), Severity.valueOf(severity));
        } catch (IllegalArgumentException e) {
            return shell.refuse(shell.say(
                    "quality.words", FaultDescription.WORDS_CHARACTERS_MAX, FaultDescription.REMEDY_CHARACTERS_MAX));
        }
        GivingNotices.Outcome outcome = giving.give(getOf(), finding);
        if (outcome instanceof GivingNotices.NotGiven not) {
            return shell.refuse(shell.say(not.code(), not.argument()));
        }
        GivingNotices.Given given = (GivingNotices.Given) outcome;
        boolean told = sent
                && !isSupplier()
                && claims.send(given.id(), SendingClaims.USUAL_ANSWER_DAYS) == SendingClaims.Outcome.SENT;
        return shell.go("quality", told ? "quality.done-sent" : "quality.done", given.items());
    }

    /** A trace names the goods in its link. */
    public String getOf() {
        return of == null ? shell.parameter("about") : of;
    }

    public void setOf(@Nullable String of) {
        this.of = of == null ? "" : of;
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }

    public String getRemedy() {
        return remedy;
    }

    public void setRemedy(@Nullable String remedy) {
        this.remedy = remedy == null ? "" : remedy;
    }

    public String getSeverity() {
        return severity;
    }

    public void setSeverity(@Nullable String severity) {
        this.severity = severity == null ? "" : severity;
    }

    public boolean isSent() {
        return sent;
    }

    public void setSent(boolean sent) {
        this.sent = sent;
    }
}
