package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.quality.ManufacturerWarningService;
import com.jitrace.app.supply.quality.QualityNotice;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Warns the manufacturers that have the goods of a quality notice, or gives them the all-clear. */
@Named
@RequestScoped
public class ManufacturerWarningBean {
    private String words = "";
    private @Nullable Boolean shown;
    private final QualityNoticePage page;
    private final QualityNoticeHandlingBean handling;
    private final ManufacturerWarningService manufacturerWarningService;

    @Inject
    ManufacturerWarningBean(
            QualityNoticePage page,
            QualityNoticeHandlingBean handling,
            ManufacturerWarningService manufacturerWarningService) {
        this.page = page;
        this.handling = handling;
        this.manufacturerWarningService = manufacturerWarningService;
    }

    public boolean isShown() {
        if (shown == null) {
            shown = page.isFound()
                    && !page.isGiven()
                    && page.isAdmin()
                    && page.notice().endedAt() == 0
                    && manufacturerWarningService.hasCustomers();
        }
        return shown;
    }

    public QualityNotice notice() {
        return page.notice();
    }

    public @Nullable String warn() {
        return handling.tell(manufacturerWarningService.warn(page.id(), words), "quality.warn-done");
    }

    public @Nullable String clear() {
        return handling.tell(manufacturerWarningService.clear(page.id()), "quality.clear-done");
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
