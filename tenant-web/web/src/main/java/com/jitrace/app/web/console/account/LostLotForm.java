package com.jitrace.app.web.console.account;

import com.jitrace.app.restore.NamingLostLots;
import com.jitrace.app.web.console.form.ListMessages;
import com.jitrace.app.web.console.layout.Here;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Names a lot that a restore has lost. */
@Named
@RequestScoped
public class LostLotForm {
    private final NamingLostLots naming;
    private final ListMessages messages;
    private final Here here;
    private String lot = "";
    private String expires = "";
    private boolean neverExpires;

    @Inject
    LostLotForm(NamingLostLots naming, ListMessages messages, Here here) {
        this.naming = naming;
        this.messages = messages;
        this.here = here;
    }

    public @Nullable String name() {
        return messages.tell(
                "restore",
                "restore.lot-named",
                naming.name(here.text("id"), new NamingLostLots.Form(lot, expires, neverExpires)));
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
