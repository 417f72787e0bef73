package com.jitrace.app.web.console.account;

import com.jitrace.app.restore.LotNumberReentryService;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Names a lot that a restore has lost. */
@Named
@RequestScoped
public class LotRenamingAfterRestoreBean {
    private final LotNumberReentryService lotNumberReentryService;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;
    private String lot = "";
    private String expires = "";
    private boolean neverExpires;

    @Inject
    LotRenamingAfterRestoreBean(
            LotNumberReentryService lotNumberReentryService,
            SaveResultMessages saveResultMessages,
            PageAddress pageAddress) {
        this.lotNumberReentryService = lotNumberReentryService;
        this.saveResultMessages = saveResultMessages;
        this.pageAddress = pageAddress;
    }

    public @Nullable String name() {
        return saveResultMessages.tell(
                "restore",
                "restore.lot-named",
                lotNumberReentryService.name(
                        pageAddress.text("id"), new LotNumberReentryService.Form(lot, expires, neverExpires)));
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = lot == null ? "" : lot;
    }

    public String getExpires() {
        return expires;
    }

    public void setExpires(@Nullable String expires) {
        this.expires = expires == null ? "" : expires;
    }

    public boolean isNeverExpires() {
        return neverExpires;
    }

    public void setNeverExpires(boolean neverExpires) {
        this.neverExpires = neverExpires;
    }
}
