package com.jitrace.app.sync.document;

import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import org.hibernate.Session;

/** Salt and content of a commitment on the chain. Once the row is deleted, the committed fact cannot be recovered. */
@Entity
@Table(name = "opening")
public class Opening {
    /** A result that lacks some may be outdated. */
    public static final QueryCache.Query<List<Opening>> OF_COMMITMENTS =
            new QueryCache.Query<>(found -> 500 * found.size(), "opening" + QueryCache.OLD_ROWS);

    @Id
    private String commitment;

    private byte[] salt;
    private String content;
    private long createdAt;

    @SuppressWarnings("NullAway.Init")
    protected Opening() {}

    Opening(String commitment, byte[] salt, String content, long createdAt) {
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
    public Opening copy() {
        return new Opening(commitment, salt, content, createdAt);
    }

    /** The openings of these commitments that the database has, without the cost of entities. */
    public static List<Opening> read(Session session, Collection<String> commitments) {
        return commitments.isEmpty()
                ? List.of()
                : Sql.of(
                                "SELECT commitment, salt, content, created_at FROM opening WHERE commitment IN (?)",
                                commitments)
                        .list(
                                session,
                                row -> new Opening(
                                        row.getString(1), row.getBytes(2), row.getString(3), row.getLong(4)));
    }

    /** The condition that nothing opens the commitment in this column. */
    public static Sql isMissingFor(Sql column) {
        return Sql.of("NOT EXISTS (SELECT 1 FROM opening WHERE opening.commitment = ?)", column);
    }

    /** Stores openings, unless the database has them. */
    public static void insertMissing(Session session, List<Opening> openings) {
        Sql.insert(
                session,
                "INSERT INTO opening (commitment, salt, content, created_at)",
                openings.stream()
                        .map(one -> List.<Object>of(one.commitment, one.salt, one.content, one.createdAt))
                        .toList(),
                " ON DUPLICATE KEY UPDATE commitment = commitment");
    }
}
