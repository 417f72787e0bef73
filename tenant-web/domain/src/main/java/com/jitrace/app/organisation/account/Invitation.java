package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.Language;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** Who is invited into an organisation. It is open as long as its secret link is. */
@Entity
@Table(name = "invitation")
public class Invitation {
    @Id
    private String id;

    private String organisationId;
    private String login;
    private String displayName;
    private String roles;
    private int administrator;
    private String createdBy;
    private long createdAt;
    private long expiresAt;

    private String address = "";

    private String language = Language.ENGLISH.stored();

    @SuppressWarnings("NullAway.Init")
    protected Invitation() {}

    Invitation(String id, OrganisationId organisation, Invitee guest, String createdBy) {
        this.id = id;

        this.organisationId = organisation.value();
        this.login = guest.login();
        this.displayName = guest.name();
        this.roles = Account.written(guest.roles());
        this.administrator = guest.leads() ? 1 : 0;
        this.createdBy = createdBy;
    }

    Invitation between(long from, long until) {
        createdAt = from;
        expiresAt = until;
        return this;
    }

    String id() {
        return id;
    }

    OrganisationId organisation() {
        return new OrganisationId(organisationId);
    }

    String createdBy() {
        return createdBy;
    }

    long createdAt() {
        return createdAt;
    }

    long expiresAt() {
        return expiresAt;
    }

    void sentTo(MailRecipient to) {
        address = to.address();
        language = to.language().stored();
    }

    /** Empty when the link was shown to its maker. */
    Optional<MailRecipient> recipient() {
        return MailRecipient.read(address, Language.ofStored(language));
    }

    Invitee guest() {
        return new Invitee(
                login,
                displayName,
                Arrays.stream(roles.split(" ")).map(Role::valueOf).collect(Collectors.toSet()),
                administrator == 1);
    }
}
