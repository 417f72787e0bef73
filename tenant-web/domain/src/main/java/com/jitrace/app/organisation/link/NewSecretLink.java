package com.jitrace.app.organisation.link;

import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.time.Duration;

/** Builds a link for {@link SecretLinkService#issue}. */
public final class NewSecretLink {
    final SecretLinkPurpose purpose;
    final String subject;
    String detail = "";
    String organisationId = "";
    String accountId = "";
    int generation;
    String keyLine = "";
    String secretPrefix = "";
    Duration term;
    boolean pending;

    /** @param subject the id of what it opens */
    public NewSecretLink(SecretLinkPurpose purpose, String subject) {
        this.purpose = purpose;
        this.subject = subject;
        this.term = purpose.term();
    }

    /** For a link in the control database, which is ended in the transaction that ends its grantor's right. */
    public NewSecretLink into(OrganisationId organisation, String byAccount) {
        organisationId = organisation.value();
        return grantedBy(byAccount, 0, RequestOrigin.current().keyLine());
    }

    /** For a link in an organisation's database, whose handler checks the grantor at each use. */
    public NewSecretLink grantedBy(String accountId, int generation, String keyLine) {
        this.accountId = accountId;
        this.generation = generation;
        this.keyLine = keyLine;
        return this;
    }

    public NewSecretLink withDetail(String detail) {
        this.detail = detail;
        return this;
    }

    /** Begins the secret with an id by which the link's database is found. */
    public NewSecretLink withSecretPrefix(String id) {
        secretPrefix = id;
        return this;
    }

    /** In place of its purpose's term. */
    public NewSecretLink lasting(Duration shorter) {
        term = shorter;
        return this;
    }

    /** A pending link works only after {@link SecretLinkService#confirm}. */
    public NewSecretLink pending(boolean pending) {
        this.pending = pending;
        return this;
    }
}
