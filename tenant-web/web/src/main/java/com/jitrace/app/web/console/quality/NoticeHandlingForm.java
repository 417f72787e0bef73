package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.quality.HandlingNotices;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes the steps that a manufacturer can take about a quality notice: hold, recall, close. */
@Named
@RequestScoped
public class NoticeHandlingForm {
    private final QualityNoticePage page;
    private final HandlingNotices handling;
    private final RecallWordsForm wordsForm;
    private final Shell shell;
    private String reason = "";
    private String remedy = "";
    private String closing = "";

    @Inject
    NoticeHandlingForm(QualityNoticePage page, HandlingNotices handling, RecallWordsForm wordsForm, Shell shell) {
        this.page = page;
        this.handling = handling;
        this.wordsForm = wordsForm;
        this.shell = shell;
    }

    public @Nullable String hold() {
        return tell(handling.hold(page.id()), "quality.hold-done");
    }

    public @Nullable String recall() {
        Optional<RecallNotice> notice = wordsForm.notice(reason, remedy);
        if (notice.isEmpty()) {
            return shell.refuse(shell.say("recalls.words", RecallsPage.CHARACTERS_MAX));
        }
        return tell(handling.askRecall(page.id(), notice.get()), "quality.recall-done");
    }

    public @Nullable String close() {
        return tell(handling.close(page.id(), closing), "quality.close-done");
    }

    @Nullable
    String tell(HandlingNotices.Outcome outcome, String key) {
        if (outcome instanceof HandlingNotices.Done done) {
            return shell.go("qualitynotice", key, done.made().size()) + "&id=" + page.id();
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
}
