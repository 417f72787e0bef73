package com.jitrace.app.consumer.certificate;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** The hashes of the certificates that owners were given. */
@Dependent
class OwnerCertificateRepository {

    private final Session session;

    @Inject
    OwnerCertificateRepository(Session session) {
        this.session = session;
    }

    void remember(OwnableItem item, ItemOwnership owner, byte[] file) {
        String hash = Hash.over(file).hex();
        String since = owner.since().entry();
        List<String> oldest = Sql.of(
                        "SELECT sha256 FROM owner_certificate WHERE item = ? AND since_entry = ? AND sha256 <> ?"
                                + " ORDER BY given_at DESC LIMIT ? OFFSET ?",
                        item.id(),
                        since,
                        hash,
                        OwnerCertificateService.REMEMBERED_FILES_MAX,
                        OwnerCertificateService.REMEMBERED_FILES_MAX - 1)
                .texts(session);
        Sql.of("DELETE FROM owner_certificate WHERE sha256 IN (?)", oldest).execute(session);
        Sql.of(
                        "REPLACE INTO owner_certificate (sha256, item, since_entry, given_at) VALUES (?)",
                        List.of(hash, item.id(), since, item.now()))
                .execute(session);
    }

    List<Map.Entry<ItemReference, String>> findByHash(String sha256) {
        return Sql.of("SELECT item, since_entry FROM owner_certificate WHERE sha256 = ?", Sql.ascii(sha256))
                .list(
                        session,
                        row -> Map.entry(ItemReference.parse(row.getString("item")), row.getString("since_entry")));
    }
}
