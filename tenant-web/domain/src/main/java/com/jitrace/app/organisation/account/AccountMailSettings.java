package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.text.Language;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where a person gets mail, and which; a row of the control database. An address counts once a link that was sent to it has been used. */
@Entity
@Table(name = "mailbox")
public class AccountMailSettings {
    public enum Topic {
        APPROVALS,
        ALERTS,
        SECURITY,
        WORK,
        MONTHLY
    }

    public enum Pace {
        AT_ONCE,
        DAILY,
        NEVER
    }

    @Id
    private String accountId;

    private String address = "";

    private String language = Language.ENGLISH.stored();

    private String choices = "";
    private String wanted = "";

    @SuppressWarnings("UnusedVariable") // read by SQL
    private long wantedUntil;

    @SuppressWarnings("NullAway.Init")
    protected AccountMailSettings() {}

    AccountMailSettings(String accountId) {
        this.accountId = accountId;
    }

    public Optional<MailRecipient> recipient() {
        return MailRecipient.read(address, Language.ofStored(language));
    }

    /** The confirmed address, or "". */
    public String address() {
        return address;
    }

    /** The address that waits for its confirmation, or "". */
    public String wanted() {
        return wanted;
    }

    public Pace pace(Topic topic) {
        return Stream.of(Pace.values())
                .filter(pace -> choices.contains(topic + "=" + pace))
                .findFirst()
                .orElse(topic == Topic.WORK ? Pace.DAILY : Pace.AT_ONCE);
    }

    void choose(Map<Topic, Pace> paces, Language chosen) {
        choices = Stream.of(Topic.values())
                .map(topic -> topic + "=" + paces.getOrDefault(topic, pace(topic)))
                .collect(Collectors.joining(" "));
        language = chosen.stored();
    }

    void want(MailRecipient to, long until) {
        wanted = to.address();
        language = to.language().stored();
        wantedUntil = until;
    }

    Optional<MailRecipient> wantedRecipient() {
        return MailRecipient.read(wanted, Language.ofStored(language));
    }

    void confirm(MailRecipient to) {
        clear();
        address = to.address();
        language = to.language().stored();
    }

    void clear() {
        address = "";
        wanted = "";
    }
}
