package com.jitrace.app.extension.ruleset;

import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.ZeroAsNullMillisConverter;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileReader;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A version of the brand's pack file. Row 0 of its table is the {@link RuleSetDraft}, which no query may load as a version. */
@Entity
@Table(name = "rule_set")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // queries read some fields
public class PublishedRuleSet {
    @Id
    private int number;

    @Enumerated(EnumType.STRING)
    private RuleSetVersion.VersionState state;

    private String content;

    /** Only the draft has one, but the column has no default. */
    private String dryRun = "";

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String commitment;

    private long outboxId;
    private long leafIndex;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String author;

    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant changedAt;

    @SuppressWarnings("NullAway.Init")
    protected PublishedRuleSet() {}

    /** It is pending until it is applied or refused. */
    public PublishedRuleSet(int number, String content, String author, Instant changedAt) {
        this.number = number;
        this.state = RuleSetVersion.VersionState.PENDING;
        this.content = content;
        this.author = author;
        this.changedAt = changedAt;
    }

    public void awaitNote(String noteCommitment, long noteOutboxId) {
        commitment = noteCommitment;
        outboxId = noteOutboxId;
    }

    /** It judges the steps after this place in the log. */
    public void applyAfter(long noteLeafIndex) {
        state = RuleSetVersion.VersionState.APPLIED;
        leafIndex = noteLeafIndex;
    }

    public void refuse() {
        state = RuleSetVersion.VersionState.REFUSED;
    }

    public int getNumber() {
        return number;
    }

    /** Of its note. */
    public long getOutboxId() {
        return outboxId;
    }

    public PackFile getFile() {
        return PackFileReader.readTrusted(content);
    }
}
