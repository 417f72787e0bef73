package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.quality.CustomerWarningService;
import com.jitrace.app.supply.quality.QualityNotice;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Warns the manufacturers that have the goods of a quality notice, or gives them the all-clear. */
@Named
@RequestScoped
public class CustomerWarningBean {
    private String words = "";
    private @Nullable Boolean shown;
    private final QualityNoticePage page;
    private final QualityNoticeHandlingBean handling;
    private final CustomerWarningService customerWarningService;

    @Inject
    CustomerWarningBean(
            QualityNoticePage page, QualityNoticeHandlingBean handling, CustomerWarningService customerWarningService) {
        this.page = page;
        this.handling = handling;
        this.customerWarningService = customerWarningService;
    }

    public boolean isShown() {
        if (shown == null) {
            shown = page.isFound()
                    && !page.isGiven()
                    && page.isAdmin()
                    && page.notice().endedAt() == 0
                    && customerWarningService.hasCustomers();
        }
        return shown;
    }

    public QualityNotice notice() {
        return page.notice();
    }

    public @Nullable String warn() {
        return handling.tell(customerWarningService.warn(page.id(), words), "quality.warn-done");
    }

    public @Nullable String clear() {
        return handling.tell(customerWarningService.clear(page.id()), "quality.clear-done");
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
