package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.StatementCodec;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.GovernanceStatement;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Governance statements that need the signatures of k operators: open → ready → sent, or declined, or expired. */
@Entity
@Table(name = "proposal")
public class GovernanceProposal {
    public enum Kind {
        OPERATOR,
        BRAND,
        LICENCE,
        PARTNER,
        VALIDATOR
    }

    /** READY means that all signatures are there and the statements are about to be added to the outbox. */
    public enum State {
        OPEN,
        READY,
        SENT,
        DECLINED,
        EXPIRED
    }

    @Id
    private String id;

    @Enumerated(EnumType.STRING)
    private Kind kind;

    private String about;
    private String statements;
    private String content;
    private String homeId;

    @Enumerated(EnumType.STRING)
    private State state;

    private long outboxId;
    private String proposedBy;
    private long createdAt;
    private long expiresAt;
    private @Nullable String decidedBy;
    private long decidedAt;

    @SuppressWarnings("NullAway.Init")
    protected GovernanceProposal() {}

    GovernanceProposal(
            String id, Kind kind, String about, List<GovernanceStatement> statements, CanonicalJson content) {
        this.id = id;
        this.kind = kind;
        this.about = about;
        this.statements = StatementCodec.write(List.copyOf(statements));
        this.content = content.toString();
        this.state = State.OPEN;
        this.homeId = "";
        this.proposedBy = "";
    }

    GovernanceProposal by(SignedInUser operator, long now, long until) {
        homeId = operator.organisationId();
        proposedBy = operator.accountId();
        createdAt = now;
        expiresAt = until;
        return this;
    }

    String id() {
        return id;
    }

    Kind kind() {
        return kind;
    }

    /** The organisation and the number of codes, in words. */
    String about() {
        return about;
    }

    /** Statements without signatures. */
    List<GovernanceStatement> statements() {
        return StatementCodec.read(statements).stream()
                .map(GovernanceStatement.class::cast)
                .toList();
    }

    CanonicalJson content() {
        return CanonicalJson.parse(content.getBytes(StandardCharsets.UTF_8));
    }

    /** The operators' organisation whose outbox sends it. */
    OrganisationId home() {
        return new OrganisationId(homeId);
    }

    State state() {
        return state;
    }

    long outboxId() {
        return outboxId;
    }

    long createdAt() {
        return createdAt;
    }

    long expiresAt() {
        return expiresAt;
    }

    /** Marks it expired if its time for signing is over. */
    void expireAt(long now) {
        if (state == State.OPEN && now > expiresAt) {
            state = State.EXPIRED;
            decidedAt = now;
        }
    }

    void ready() {
        state = State.READY;
    }

    void sent(long row, String byAccount, long now) {
        state = State.SENT;
        outboxId = row;
        decidedBy = byAccount;
        decidedAt = now;
    }

    void decline(String byAccount, long now) {
        state = State.DECLINED;
        decidedBy = byAccount;
        decidedAt = now;
    }
}
