package com.jitrace.app.sync.document;

import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Salt and content of a commitment on the chain. Once the row is deleted, the committed fact cannot be recovered. */
@Entity
@Table(name = "opening")
public class CommitmentOpening {
    /** A result that lacks some may be outdated. */
    public static final QueryCache.Query<List<CommitmentOpening>> OF_COMMITMENTS =
            new QueryCache.Query<>(found -> 500 * found.size(), "opening" + QueryCache.OLD_ROWS);

    @Id
    String commitment;

    byte[] salt;
    String content;
    long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected CommitmentOpening() {}

    CommitmentOpening(String commitment, byte[] salt, String content, long createdAt) {
        this.commitment = commitment;
        this.salt = salt;
        this.content = content;
        this.createdAt = createdAt;
    }

    public String commitment() {
        return commitment;
    }

    public byte[] salt() {
        return salt.clone();
    }

    /** The committed value as canonical JSON (RFC 8785). */
    public String content() {
        return content;
    }

    /** A text field of the committed value, or "". */
    public String text(String field) {
        return CanonicalJson.parse(content.getBytes(StandardCharsets.UTF_8))
                .optionalText(field)
                .orElse("");
    }

    /** An equal row for another organisation's database. */
    public CommitmentOpening copy() {
        return new CommitmentOpening(commitment, salt, content, createdAt);
    }
}
