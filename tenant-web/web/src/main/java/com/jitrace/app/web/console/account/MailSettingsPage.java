package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.AccountMailSettings;
import com.jitrace.app.organisation.account.MailPreferenceService;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.mail.QueuedMail;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Navigation;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The person's mail address, and what is sent to it. */
@Named
@RequestScoped
public class MailSettingsPage {
    private String address = "";
    private String password = "";
    private @Nullable AccountMailSettings box;

    private final MailPreferenceService mailPreferenceService;
    private final MailQueue queue;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final Navigation navigation;

    @Inject
    MailSettingsPage(
            MailPreferenceService mailPreferenceService,
            MailQueue queue,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            Navigation navigation) {
        this.navigation = navigation;
        this.mailPreferenceService = mailPreferenceService;
        this.queue = queue;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** Whether this installation sends mail. */
    public boolean isOn() {
        return queue.isOpen();
    }

    public AccountMailSettings box() {
        if (box == null) {
            box = mailPreferenceService.own();
        }
        return box;
    }

    public List<AccountMailSettings.Topic> topics() {
        return Stream.of(AccountMailSettings.Topic.values())
                .filter(topic -> topic != AccountMailSettings.Topic.MONTHLY || navigation.allows("products"))
                .toList();
    }

    public List<AccountMailSettings.Pace> paces(AccountMailSettings.Topic topic) {
        return topic == AccountMailSettings.Topic.MONTHLY
                ? List.of(AccountMailSettings.Pace.AT_ONCE, AccountMailSettings.Pace.NEVER)
                : List.of(AccountMailSettings.Pace.values());
    }

    public List<QueuedMail> undelivered() {
        return mailPreferenceService.undelivered();
    }

    public @Nullable String ask() {
        Optional<MailRecipient> to =
                MailRecipient.read(address, consolePageContext.text().language());
        if (to.isEmpty()) {
            return consolePageContext.refuseAt("address", consolePageContext.say("mail.address-bad"));
        }
        Optional<String> refusal = mailPreferenceService.ask(to.get(), password);
        return refusal.isPresent()
                ? consolePageContext.refuse(consolePageContext.say(refusal.get()))
                : consolePageContext.go("mail", "mail.asked");
    }

    public @Nullable String confirm(String token) {
        return mailPreferenceService.confirm(token)
                ? consolePageContext.go("mail", "mail.confirmed")
                : consolePageContext.refuse(consolePageContext.say("password.link-gone"));
    }

    public String remove() {
        mailPreferenceService.remove();
        return consolePageContext.go("mail", "mail.removed");
    }

    public String choose() {
        mailPreferenceService.choose(
                topics().stream()
                        .collect(Collectors.toMap(
                                topic -> topic, topic -> pageAddress.choice(topic.name(), box().pace(topic)))),
                consolePageContext.text().language());
        return consolePageContext.go("mail", "mail.saved");
    }

    public String getAddress() {
        return address;
    }

    public void setAddress(@Nullable String address) {
        this.address = address == null ? "" : address;
    }

    public String getPassword() {
        return "";
    }

    public void setPassword(@Nullable String password) {
        this.password = password == null ? "" : password;
    }
}
