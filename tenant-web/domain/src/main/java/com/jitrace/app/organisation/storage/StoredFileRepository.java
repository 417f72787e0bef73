package com.jitrace.app.organisation.storage;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.hibernate.Session;

/**
 * Stores files under their SHA-256, in the caller's transaction. Equal files are stored once, and are deleted with their last owner. Adding and
 * releasing an owner both lock the file's first part, so a release cannot delete a file that another transaction is adding.
 */
@Dependent
public class StoredFileRepository {
    /** The size of every part but the last one. Databases limit the size of a packet. */
    public static final int PART_BYTES = 1 << 20;

    private final Session session;

    @Inject
    StoredFileRepository(Session session) {
        this.session = session;
    }

    /** Adds a file to those of an owner, and returns its hash. Adding it again changes nothing. */
    public String add(StoredFileKind kind, String ownerId, byte[] content) {
        String hash = Hash.over(content).hex();
        add(kind, ownerId, hash, new ByteArrayInputStream(content));
        return hash;
    }

    /**
     * Adds a large file, with one part in memory at a time.
     *
     * @param hash the SHA-256 of the content, as 64 hex digits
     */
    public void add(StoredFileKind kind, String ownerId, String hash, InputStream content) {
        byte[] part = nextPart(content);
        int number = 0;
        do {
            Sql.of(
                            "INSERT INTO stored_file_part (hash, part, content) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE part = part",
                            hash,
                            number++,
                            part)
                    .execute(session);
            part = nextPart(content);
        } while (part.length > 0);
        Sql.of(
                        "INSERT INTO stored_file_owner (kind, owner_id, hash) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE hash = hash",
                        kind.name(),
                        ownerId,
                        hash)
                .execute(session);
    }

    private static byte[] nextPart(InputStream content) {
        try {
            return content.readNBytes(PART_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException("a file cannot be read for storing", e);
        }
    }

    /** Takes all files of this kind from these owners, and deletes those that have no other owner. */
    public void release(StoredFileKind kind, Collection<String> ownerIds) {
        // Locking reads also see the owners that were committed after this transaction began.
        Sql owned = Sql.of("kind = ? AND owner_id IN (?)", kind.name(), ownerIds);
        List<String> hashes = Sql.of("SELECT hash FROM stored_file_owner WHERE ? FOR UPDATE", owned)
                .texts(session);
        Sql.of("DELETE FROM stored_file_owner WHERE ?", owned).execute(session);
        new TreeSet<>(hashes).forEach(this::deleteIfUnowned);
    }

    private void deleteIfUnowned(String hash) {
        Sql.of("SELECT hash FROM stored_file_part WHERE hash = ? AND part = 0 FOR UPDATE", hash)
                .texts(session);
        if (Sql.of("SELECT hash FROM stored_file_owner WHERE hash = ? LIMIT 1 FOR UPDATE", hash)
                .texts(session)
                .isEmpty()) {
            Sql.of("DELETE FROM stored_file_part WHERE hash = ?", hash).execute(session);
        }
    }

    /** Reads the file of an owner that has at most one of this kind. */
    public Optional<byte[]> find(StoredFileKind kind, String ownerId) {
        return hashes(kind, ownerId).stream().findFirst().flatMap(this::read);
    }

    /** Reads a file, but only if this owner has it. */
    public Optional<byte[]> find(StoredFileKind kind, String ownerId, String hash) {
        return hashes(kind, ownerId).contains(hash) ? read(hash) : Optional.empty();
    }

    private List<String> hashes(StoredFileKind kind, String ownerId) {
        return Sql.of(
                        "SELECT hash FROM stored_file_owner WHERE kind = ? AND owner_id = ? ORDER BY hash",
                        kind.name(),
                        Sql.ascii(ownerId))
                .texts(session);
    }

    /** Lists the hashes of all files of a kind, each once. */
    public List<String> hashes(StoredFileKind kind) {
        return Sql.of("SELECT DISTINCT hash FROM stored_file_owner WHERE kind = ?", kind.name())
                .texts(session);
    }

    /** Reads a file of any owner. Never pass a hash from a request, because it could name a private photo. */
    public Optional<byte[]> read(String hash) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        List<byte[]> parts = Sql.of("SELECT content FROM stored_file_part WHERE hash = ? ORDER BY part", hash)
                .list(session, row -> row.getBytes("content"));
        parts.forEach(whole::writeBytes);
        return parts.isEmpty() ? Optional.empty() : Optional.of(whole.toByteArray());
    }

    /** Reads one part of a file whose owner the caller has checked. The first part is 0. */
    public Optional<byte[]> readPart(String hash, int part) {
        return Sql.of("SELECT content FROM stored_file_part WHERE hash = ? AND part = ?", hash, part)
                .first(session, row -> row.getBytes("content"));
    }
}
