package com.jitrace.app.consumer.dispute;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;

/** The disputes in the open database. Change them within {@code OwnerActSubmitter.alone}, which locks their item. */
interface OwnerDisputeRepository {
    Session session();

    @HQL("from DisputeCase where id = :id")
    Optional<DisputeCase> find(String id);

    @HQL("from DisputeCase where item = :item and decision = 'OPEN'")
    List<DisputeCase> openOf(String item);

    @HQL("from DisputeCase where item = :item and buyerKey = :buyerKey and buyerKey <> ''")
    Optional<DisputeCase> ofBuyer(String item, String buyerKey);

    /** The open cases, oldest first, and then the decided ones, newest first. */
    @HQL("from DisputeCase order by case when decision = 'OPEN' then 0 else 1 end,"
            + " case when decision = 'OPEN' then openedAt end, openedAt desc, id limit :rowsMax offset :skipped")
    List<DisputeCase> page(int skipped, int rowsMax);

    @HQL("select count(*) from DisputeCase where decision = 'OPEN'")
    long countOpen();

    /**
     * Replaces a decided case of the same key.
     *
     * @param buyerKey "" if no buyer opens it
     */
    default void open(String id, OwnableItem item, String buyerKey, String words) {
        Sql.of(
                        "REPLACE INTO owner_dispute (id, item, buyer_key, buyer_words, opened_at, decision) VALUES (?, 'OPEN')",
                        List.of(id, item.id(), buyerKey, words, item.now()))
                .execute(session());
    }
}
