package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.quality.QualityNoticeHandlingService;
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
public class QualityNoticeHandlingBean {
    private final QualityNoticePage page;
    private final QualityNoticeHandlingService qualityNoticeHandlingService;
    private final RecallTextsBean wordsForm;
    private final ConsolePageContext consolePageContext;
    private String reason = "";
    private String remedy = "";
    private String closing = "";

    @Inject
    QualityNoticeHandlingBean(
            QualityNoticePage page,
            QualityNoticeHandlingService qualityNoticeHandlingService,
            RecallTextsBean wordsForm,
            ConsolePageContext consolePageContext) {
        this.page = page;
        this.qualityNoticeHandlingService = qualityNoticeHandlingService;
        this.wordsForm = wordsForm;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String hold() {
        return tell(qualityNoticeHandlingService.hold(page.id()), "quality.hold-done");
    }

    public @Nullable String recall() {
        Optional<RecallNotice> notice = wordsForm.notice(reason, remedy);
        if (notice.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("recalls.words", RecallRequestPage.CHARACTERS_MAX));
        }
        return tell(qualityNoticeHandlingService.askRecall(page.id(), notice.get()), "quality.recall-done");
    }

    public @Nullable String close() {
        return tell(qualityNoticeHandlingService.close(page.id(), closing), "quality.close-done");
    }

    @Nullable
    String tell(QualityNoticeHandlingService.Outcome outcome, String key) {
        if (outcome instanceof QualityNoticeHandlingService.Done done) {
            return consolePageContext.go("qualitynotice", key, done.made().size()) + "&id=" + page.id();
        }
        String why = outcome instanceof QualityNoticeHandlingService.NotDone not ? not.code() : "quality.none";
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
