package com.jitrace.app.goods.serial.store;

import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The adoptions of a brand with their blocks and trees, in the caller's transaction. */
@Dependent
public class SerialAdoptionRepository {
    public static final QueryCache.Query<Optional<SerialAdoption>> WEAKEST = new QueryCache.Query<>("serial_adoption");

    private final Session session;

    @Inject
    SerialAdoptionRepository(Session session) {
        this.session = session;
    }

    public void add(SerialAdoption one) {
        Sql.of(
                        "INSERT INTO serial_adoption (ref, anchor, product_id, gtin, with_gtin, guessable, party, count, state, created_at) VALUES (?)",
                        List.of(
                                one.ref(),
                                one.anchor(),
                                one.productId(),
                                one.gtin(),
                                one.withGtin(),
                                one.guessable(),
                                one.party(),
                                one.count(),
                                one.state().name(),
                                one.createdAt()))
                .execute(session);
    }

    public Optional<SerialAdoption> find(BatchRef ref) {
        return where(Sql.of("ref = ?", ref)).stream().findFirst();
    }

    public List<SerialAdoption> where(Sql rest) {
        return Sql.of("SELECT * FROM serial_adoption WHERE ?", rest).list(session, SerialAdoption.class);
    }

    /** The number of a product's serials that partners have brought. */
    public long countOfPartners(String gtin) {
        return count(Sql.of("gtin = ? AND party <> ''", gtin));
    }

    public long countUnguessable(String gtin) {
        return count(Sql.of("gtin = ? AND NOT guessable", gtin));
    }

    /** The oldest that was given up, or else the oldest whose upload has not ended. */
    public Optional<SerialAdoption> nextToForget() {
        return where(Sql.of("state IN ('GIVEN_UP', 'UPLOADING') ORDER BY state, created_at LIMIT 1")).stream()
                .findFirst();
    }

    public boolean isUploading(BatchRef ref) {
        return !where(Sql.of("ref = ? AND state = 'UPLOADING'", ref)).isEmpty();
    }

    /** The serials of those that are not given up. */
    private long count(Sql condition) {
        return Sql.of("SELECT SUM(count) FROM serial_adoption WHERE state <> 'GIVEN_UP' AND ?", condition)
                .number(session);
    }

    public void uploaded(BatchRef ref, int count) {
        set(ref, Sql.of("state = 'INDEXING', count = ?", count));
    }

    public int indexedParts(BatchRef ref) {
        return (int) Sql.of("SELECT indexed_parts FROM serial_adoption WHERE ref = ?", ref)
                .number(session);
    }

    public void indexed(BatchRef ref, int parts) {
        set(ref, Sql.of("indexed_parts = ?", parts));
    }

    /** @param issue the submission of the batch */
    public void sent(BatchRef ref, long issue, byte[] tree) {
        set(ref, Sql.of("state = 'SENT', outbox_id = ?", issue));
        Sql.of("INSERT INTO serial_tree (ref, upper_nodes) VALUES (?, ?)", ref, tree)
                .execute(session);
    }

    public byte[] tree(BatchRef ref) {
        return Sql.of("SELECT upper_nodes FROM serial_tree WHERE ref = ?", ref)
                .first(session, row -> row.getBytes("upper_nodes"))
                .orElseThrow();
    }

    /** False if there is none. */
    public boolean giveUp(BatchRef ref) {
        return giveUpWhere(Sql.of("ref = ?", ref));
    }

    public void giveUpUnlessSent(BatchRef ref) {
        giveUpWhere(Sql.of("ref = ? AND state <> 'SENT'", ref));
    }

    /** False if the submission issued no adoption. */
    public boolean giveUpOfSubmission(long submission) {
        return giveUpWhere(Sql.of("outbox_id = ?", submission));
    }

    /** False if none meets the condition. */
    private boolean giveUpWhere(Sql condition) {
        List<SerialAdoption> some = where(condition);
        some.forEach(one -> set(one.ref(), Sql.of("state = 'GIVEN_UP'")));
        return !some.isEmpty();
    }

    private void set(BatchRef ref, Sql assignments) {
        Sql.of("UPDATE serial_adoption SET ? WHERE ref = ?", assignments, ref).execute(session);
    }

    /** @param firstItem of the first serial; it begins a block */
    public void addBlocks(SerialCipher secret, SerialAdoption adoption, int firstItem, List<SerialRow> serials) {
        List<List<Object>> rows = new ArrayList<>();
        for (int from = 0; from < serials.size(); from += SerialCipher.BLOCK_SERIALS) {
            int number = (firstItem + from) / SerialCipher.BLOCK_SERIALS;
            rows.add(List.of(
                    adoption.ref(),
                    number,
                    secret.seal(
                            adoption,
                            number,
                            serials.subList(from, Math.min(serials.size(), from + SerialCipher.BLOCK_SERIALS)))));
        }
        Sql.insert(session, "INSERT INTO serial_block (ref, number, sealed)", rows, "");
    }

    public void deleteBlocks(BatchRef ref, int last) {
        Sql.of("DELETE FROM serial_block WHERE ref = ? AND number <= ?", ref, last)
                .execute(session);
    }

    public void delete(BatchRef ref) {
        Sql.of("DELETE FROM serial_tree WHERE ref = ?", ref).execute(session);
        Sql.of("DELETE FROM serial_adoption WHERE ref = ?", ref).execute(session);
    }

    public List<String> gtins() {
        return Sql.of("SELECT DISTINCT gtin FROM serial_adoption WHERE state = 'SENT' AND with_gtin")
                .texts(session);
    }

    /** The batches of those that were not given up. */
    public ListRows<String> listed(ListQuery query) {
        SqlList list = new SqlList(
                        "ref",
                        Sql.of(
                                "serial_adoption WHERE state IN ('INDEXING', 'SENT') AND ?",
                                SqlList.containing(query.text(), "ref, gtin")),
                        "created_at DESC, ref")
                .sortable("when", "created_at")
                .sortable("count", "count")
                .sortable("kind", "guessable");
        return list.keys(session, query);
    }
}
