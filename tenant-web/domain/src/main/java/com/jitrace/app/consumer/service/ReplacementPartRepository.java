package com.jitrace.app.consumer.service;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The parts that service entries have put in, in the brand's open database. */
@Dependent
public class ReplacementPartRepository {
    /**
     * @param newItem the brand's own item that went in, like 7F3KQ/12, or ""
     * @param boughtItem the bought part inside which the swap was, or ""; only then are the GTIN and the hashes of both labels filled
     */
    record ServicePart(
            String entryId,
            String item,
            String newItem,
            String boughtItem,
            String gtin,
            String oldLabel,
            String newLabel) {}

    private static final String COLUMNS = "entry_id, item, new_item, bought_item, gtin, old_label, new_label";

    private final Session session;

    @Inject
    ReplacementPartRepository(Session session) {
        this.session = session;
    }

    /** Its entry must be stored. */
    void add(ServicePart part) {
        Sql.of(
                        "INSERT INTO service_part (" + COLUMNS + ") VALUES (?)",
                        List.of(
                                part.entryId(),
                                part.item(),
                                part.newItem(),
                                part.boughtItem(),
                                part.gtin(),
                                part.oldLabel(),
                                part.newLabel()))
                .execute(session);
    }

    /** Oldest first. */
    List<ServicePart> ofItem(String item) {
        return Sql.of("SELECT " + COLUMNS + " FROM service_part WHERE item = ? ORDER BY id", item)
                .list(session, ServicePart.class);
    }

    /** Whether an entry of any item has put this label in. It locks, so that two entries cannot both do that. */
    boolean wasPutIn(String labelHash) {
        return !Sql.of("SELECT entry_id FROM service_part WHERE new_label = ? FOR UPDATE", labelHash)
                .texts(session)
                .isEmpty();
    }
}
