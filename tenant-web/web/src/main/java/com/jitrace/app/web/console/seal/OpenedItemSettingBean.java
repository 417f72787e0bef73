package com.jitrace.app.web.console.seal;

import com.jitrace.app.consumer.hiddencode.OpenedItemSettingService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Shows and sets whether the hidden codes of the product of {@code ?id=} mean "opened". */
@Named
@RequestScoped
public class OpenedItemSettingBean {

    private final OpenedItemSettingService openedItemSettingService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    OpenedItemSettingBean(
            OpenedItemSettingService openedItemSettingService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.openedItemSettingService = openedItemSettingService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public boolean isWatched() {
        return openedItemSettingService.isWatched(new ProductId(pageAddress.text("id")));
    }

    public boolean isChangeable() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    public @Nullable String set(boolean watched) {
        return openedItemSettingService.setWatched(new ProductId(pageAddress.text("id")), watched)
                ? consolePageContext.go(
                        "product?id=" + pageAddress.encoded(pageAddress.text("id")), watched ? "seal.on" : "seal.off")
                : consolePageContext.refuse(consolePageContext.say("order.unknown-product"));
    }
}
