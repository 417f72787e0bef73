package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.Find;
import org.hibernate.annotations.processing.HQL;

/** The recoveries in the open database. Change them within {@link OwnerActSubmitter#alone}, which locks their item. */
interface OwnerRecoveryRepository {
    Session session();

    @Find
    Optional<OwnerKeyRecoveryCase> find(String item, String newKey);

    @HQL("from OwnerKeyRecoveryCase where id = :id and decision = 'ASKED'")
    Optional<OwnerKeyRecoveryCase> findUndecided(String id);

    @HQL("from OwnerKeyRecoveryCase where decision = 'ASKED' order by askedAt limit :rowsMax")
    List<OwnerKeyRecoveryCase> oldestUndecided(int rowsMax);

    @HQL("from OwnerKeyRecoveryCase where decision <> 'ASKED' order by askedAt desc limit :rowsMax")
    List<OwnerKeyRecoveryCase> newestDecided(int rowsMax);

    @HQL("select count(*) from OwnerKeyRecoveryCase where decision = 'ASKED'")
    long countUndecided();

    @HQL("select count(*) from OwnerKeyRecoveryCase where item = :item and decision = 'ASKED'")
    long countUndecidedOf(String item);

    /** Replaces a case of the same key. */
    default void open(String id, OwnableItem item, String newKey, String words) {
        Sql.of(
                        "REPLACE INTO owner_recovery (id, item, code, new_key, words, asked_at, decision) VALUES (?, 'ASKED')",
                        List.of(id, item.id(), item.issued().code().value(), newKey, words, item.now()))
                .execute(session());
    }

    @HQL("delete from OwnerKeyRecoveryCase where item = :item and newKey = :newKey and decision = 'ASKED'")
    void deleteUndecided(String item, String newKey);
}
