package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.quality.NoticeHandlingService;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes the steps that a manufacturer can take about a quality notice: hold, recall, close. */
@Named
@RequestScoped
public class NoticeHandlingBean {
    private final QualityNoticePage page;
    private final NoticeHandlingService noticeHandlingService;
    private final RecallTextsBean wordsForm;
    private final ConsolePageContext consolePageContext;
    private String reason = "";
    private String remedy = "";
    private String closing = "";

    @Inject
    NoticeHandlingBean(
            QualityNoticePage page,
            NoticeHandlingService noticeHandlingService,
            RecallTextsBean wordsForm,
            ConsolePageContext consolePageContext) {
        this.page = page;
        this.noticeHandlingService = noticeHandlingService;
        this.wordsForm = wordsForm;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String hold() {
        return tell(noticeHandlingService.hold(page.id()), "quality.hold-done");
    }

    public @Nullable String recall() {
        Optional<RecallNotice> notice = wordsForm.notice(reason, remedy);
        if (notice.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("recalls.words", RecallsPage.CHARACTERS_MAX));
        }
        return tell(noticeHandlingService.askRecall(page.id(), notice.get()), "quality.recall-done");
    }

    public @Nullable String close() {
        return tell(noticeHandlingService.close(page.id(), closing), "quality.close-done");
    }

    @Nullable
    String tell(NoticeHandlingService.Outcome outcome, String key) {
        if (outcome instanceof NoticeHandlingService.Done done) {
            return consolePageContext.go("qualitynotice", key, done.made().size()) + "&id=" + page.id();
        }
        String why = outcome instanceof NoticeHandlingService.NotDone not ? not.code() : "quality.none";
        return consolePageContext.refuse(consolePageContext.say(why));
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
