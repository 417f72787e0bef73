package com.jitrace.app.web.console.insight;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.ItemByHiddenCodeService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Offers a brand's staff the search for the item of a hidden code that they have typed into the search box. */
@Named
@RequestScoped
public class HiddenCodeSearchBean {

    private final ItemByHiddenCodeService itemByHiddenCodeService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    HiddenCodeSearchBean(
            ItemByHiddenCodeService itemByHiddenCodeService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.itemByHiddenCodeService = itemByHiddenCodeService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public boolean isOffered() {
        return CodeLookup.isHiddenCodeAlone(pageAddress.text("q"))
                && (user.required().has(Role.BRAND_ADMIN) || user.required().has(Role.BRAND_USER));
    }

    public @Nullable String start() {
        return itemByHiddenCodeService.start(pageAddress.text("q")).isPresent()
                ? consolePageContext.go("jobs", "search.hidden.started")
                : consolePageContext.refuse(consolePageContext.say("m.refused.MISTYPED"));
    }
}
