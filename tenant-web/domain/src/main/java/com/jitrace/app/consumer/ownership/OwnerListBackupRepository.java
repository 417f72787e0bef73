package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Owners' encrypted lists, by the hash of their names, in the control database. */
@Dependent
class OwnerListBackupRepository {

    private final Session session;

    @Inject
    OwnerListBackupRepository(Session session) {
        this.session = session;
    }

    /** The characters of all lists whose hashes begin with this text. */
    long sizeOfShare(String hashStart) {
        return size(hashStart + "%");
    }

    /** 0 if there is none. */
    long sizeOfList(String nameHash) {
        return size(nameHash);
    }

    private long size(String hashPattern) {
        return Sql.of("SELECT COALESCE(SUM(LENGTH(content)), 0) FROM owner_shelf WHERE name_hash LIKE ?", hashPattern)
                .number(session);
    }

    Optional<String> find(String nameHash) {
        return Sql.of("SELECT content FROM owner_shelf WHERE name_hash = ?", nameHash).texts(session).stream()
                .findFirst();
    }

    void markUsed(String nameHash, long now, long unusedSince) {
        Sql.of("UPDATE owner_shelf SET used_at = ? WHERE name_hash = ? AND used_at < ?", now, nameHash, unusedSince)
                .execute(session);
    }

    void storeOrDelete(String nameHash, String content, long now) {
        Sql change = content.isEmpty()
                ? Sql.of("DELETE FROM owner_shelf WHERE name_hash = ?", nameHash)
                : Sql.of(
                        "REPLACE INTO owner_shelf (name_hash, content, used_at) VALUES (?, ?, ?)",
                        nameHash,
                        content,
                        now);
        change.execute(session);
    }
}
