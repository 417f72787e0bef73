package com.jitrace.app.web.console.seal;

import com.jitrace.app.channel.casework.CodeCheckHistoryViewService;
import com.jitrace.app.consumer.hiddencode.OpenedItemSettingService;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells a brand when and where the item of {@code ?code=} was opened, and withdraws that record. */
@Named
@RequestScoped
public class UnsealingBean {

    private final OpenedItemSettingService openedItemSettingService;
    private final CodeCheckHistoryViewService codeCheckHistoryViewService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable String sentence;

    @Inject
    UnsealingBean(
            OpenedItemSettingService openedItemSettingService,
            CodeCheckHistoryViewService codeCheckHistoryViewService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.openedItemSettingService = openedItemSettingService;
        this.codeCheckHistoryViewService = codeCheckHistoryViewService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** "" unless it is an opened item of the user's brand. */
    public String sentence() {
        if (sentence == null) {
            sentence = item().flatMap(item -> openedItemSettingService.findOpened(item.ref(), item.first()))
                    .flatMap(verdict -> new VerdictWording(verdict, consolePageContext.text()).opened())
                    .orElse("");
        }
        return sentence;
    }

    public boolean isChangeable() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    public @Nullable String withdraw() {
        return item().filter(item -> openedItemSettingService.withdraw(item.ref(), item.first()))
                        .isPresent()
                ? consolePageContext.go("item?code=" + pageAddress.encoded(pageAddress.text("code")), "seal.withdrawn")
                : consolePageContext.refuse(consolePageContext.say("seal.not-opened"));
    }

    private Optional<ItemNumberRange> item() {
        return isChangeable() || user.required().has(Role.BRAND_USER)
                ? codeCheckHistoryViewService
                        .find(pageAddress.text("code"))
                        .map(CodeCheckHistoryViewService.CodeChecks::item)
                : Optional.empty();
    }
}
