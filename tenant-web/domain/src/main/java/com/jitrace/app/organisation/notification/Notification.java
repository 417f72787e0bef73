package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.AccountMailSettings;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Texts;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One notification for one account. */
@Entity
@Table(name = "notice")
public class Notification {
    /** The kind for an alert that can wait for the daily mail. */
    public static final String DAILY_ALERT = "alert.daily";

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private long id;

    private String accountId;
    private String kind;
    private String argument;
    private String link;
    private String goods;
    private long toldAt;
    private long seenAt;
    private int toMail = 1;
    private String forRoles = "";
    private @Nullable String source;

    @SuppressWarnings("NullAway.Init")
    protected Notification() {}

    Notification(String accountId, NewNotification news, long now) {
        this.accountId = accountId;
        this.kind = news.kind();
        this.argument = news.argument();
        this.link = news.link();
        this.goods = news.goods();
        this.toldAt = now;
    }

    public long id() {
        return id;
    }

    /** The key of the text is {@code notice.<kind>}. */
    public String kind() {
        return kind;
    }

    /** Argument of the text. */
    public String argument() {
        return argument;
    }

    /** Page of the console where the user can react. */
    public String link() {
        return link;
    }

    /** Milliseconds since 1970, UTC. */
    public long toldAt() {
        return toldAt;
    }

    public boolean isSeen() {
        return seenAt > 0;
    }

    void seen(long now) {
        seenAt = now;
    }

    /** @param event the hash of the event that it was made from */
    Notification from(String event) {
        source = event;
        return this;
    }

    String accountId() {
        return accountId;
    }

    /** Makes it a mail to the account's colleagues with one of these roles; no page shows it. */
    Notification forColleagues(Set<Role> roles) {
        forRoles = roles.stream().map(Role::name).sorted().collect(Collectors.joining(" "));
        seenAt = toldAt;
        return this;
    }

    /** Empty when it is for the account itself. */
    Set<Role> roles() {
        return Stream.of(forRoles.split(" "))
                .filter(name -> !name.isEmpty())
                .map(Role::valueOf)
                .collect(Collectors.toSet());
    }

    AccountMailSettings.Topic topic() {
        return switch (kind.split("\\.")[0]) {
            case "approval" -> AccountMailSettings.Topic.APPROVALS;
            case "security" -> AccountMailSettings.Topic.SECURITY;
            case "job", "part", "print" ->
                kind.endsWith(".failed") ? AccountMailSettings.Topic.ALERTS : AccountMailSettings.Topic.WORK;
            default -> AccountMailSettings.Topic.ALERTS;
        };
    }

    /** What it says, on a page or in a mail. */
    public String sentence(Texts texts) {
        return GoodsNames.before(goods, sentence(kind, argument, texts));
    }

    static String sentence(String kind, String argument, Texts texts) {
        String[] words = argument.split(" ", 2);
        if (kind.equals("alert.raised") || kind.equals(DAILY_ALERT)) {
            return texts.say(
                    "notice.alert.raised",
                    texts.say("alert." + words[0] + ".title"),
                    DiversionRoute.inWords(words[words.length - 1], texts));
        }
        if (kind.equals("dispute-opened")) {
            return texts.say("notice.dispute-opened", ItemNumberRange.forPeople(argument, texts));
        }
        String key = switch (kind) {
            case "refused" -> "subject." + words[0];
            case "job.done", "job.failed" -> "job.kind." + words[0];
            case "approval.asked", "approval.approved", "approval.declined" -> "approval.kind." + words[0];
            default -> "";
        };
        return texts.say("notice." + kind, texts.has(key) ? texts.say(key, words[words.length - 1]) : argument);
    }
}
