package com.jitrace.app.web.console.seal;

import com.jitrace.app.consumer.hiddencode.SealService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Shows and sets whether the hidden codes of the product of {@code ?id=} mean "opened". */
@Named
@RequestScoped
public class SealSettingForm {

    private final SealService seals;
    private final CurrentUser user;
    private final Here here;
    private final Shell shell;

    @Inject
    SealSettingForm(SealService seals, CurrentUser user, Here here, Shell shell) {
        this.seals = seals;
        this.user = user;
        this.here = here;
        this.shell = shell;
    }

    public boolean isWatched() {
        return seals.isWatched(here.text("id"));
    }

    public boolean isChangeable() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    public @Nullable String set(boolean watched) {
        return seals.setWatched(here.text("id"), watched)
                ? shell.go("product?id=" + here.encoded(here.text("id")), watched ? "seal.on" : "seal.off")
                : shell.refuse(shell.say("order.unknown-product"));
    }
}
