package com.jitrace.app.supply.attachment;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** The attachments in a brand's database, in the caller's transaction. */
@Dependent
class AttachmentRepository {
    private static final int VALUES_PER_QUERY_MAX = 1_000;

    private final Session session;

    @Inject
    AttachmentRepository(Session session) {
        this.session = session;
    }

    /**
     * One that is stored already stays as it is.
     *
     * @param outboxId the row that has their notes, in their order; 0 if they have none
     */
    void add(List<FileAttachment> attachments, long outboxId) {
        Sql.insert(
                session,
                "INSERT INTO attachment (id, kind, file_hash, file_name, author_party, added_at, salt, details_salt, outbox_id, outbox_entry,"
                        + " leaf_index, ref, first_index, last_index, lot_id, maker_party, heat, product_id, record_lot)",
                IntStream.range(0, attachments.size())
                        .mapToObj(entry -> row(attachments.get(entry), outboxId, entry))
                        .toList(),
                " ON DUPLICATE KEY UPDATE id = id");
    }

    private static List<Object> row(FileAttachment one, long outboxId, int entry) {
        List<Object> row = new ArrayList<>(List.of(
                one.id(),
                one.kind(),
                one.file(),
                one.name(),
                one.author(),
                one.addedAt(),
                one.salt(),
                one.detailsSalt(),
                outboxId,
                entry,
                one.leafIndex()));
        row.addAll(
                switch (one.subject()) {
                    case AttachmentSubject.Items items ->
                        List.of(items.ref(), items.first(), items.last(), "", "", "", "", "");
                    case AttachmentSubject.ProductionLot lot -> List.of("", 0, 0, lot.id(), "", "", "", "");
                    case AttachmentSubject.Heat heat -> List.of("", 0, 0, "", heat.maker(), heat.number(), "", "");
                    case AttachmentSubject.RecordedLot lot ->
                        List.of("", 0, 0, "", lot.maker(), "", lot.product(), lot.lot());
                });
        return row;
    }

    /** Like all that do not say otherwise: without the withdrawn ones. */
    List<FileAttachment> ofItems(BatchRef ref, IndexSpan items) {
        return select(Sql.of(
                "attachment WHERE ref = ? AND first_index <= ? AND last_index >= ? AND withdrawn_at = 0",
                ref,
                items.last(),
                items.first()));
    }

    List<FileAttachment> ofLot(String id) {
        return withAny("attachment WHERE lot_id IN (?) AND withdrawn_at = 0", List.of(id));
    }

    /** Of any maker. */
    List<FileAttachment> ofHeats(Collection<String> numbers) {
        return withAny("attachment WHERE heat IN (?) AND withdrawn_at = 0", numbers);
    }

    boolean isOnlyOf(String hash, AttachmentSubject.Items items) {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM attachment WHERE file_hash = ? AND withdrawn_at = 0"
                                        + " AND NOT (ref = ? AND first_index = ? AND last_index = ?))",
                                Sql.ascii(hash),
                                items.ref(),
                                items.first(),
                                items.last())
                        .number(session)
                == 0;
    }

    /** Also the withdrawn ones. */
    List<FileAttachment> ofFiles(Collection<String> hashes) {
        return withAny("attachment WHERE file_hash IN (?)", hashes);
    }

    /** Those of these ids whose file is withdrawn. */
    Set<String> withdrawn(Collection<String> ids) {
        return withAny("attachment WHERE id IN (?) AND withdrawn_at > 0", ids).stream()
                .map(FileAttachment::id)
                .collect(Collectors.toSet());
    }

    private List<FileAttachment> withAny(String source, Collection<String> values) {
        List<String> all =
                values.stream().filter(value -> !value.isEmpty()).distinct().toList();
        return IntStream.iterate(0, from -> from < all.size(), from -> from + VALUES_PER_QUERY_MAX)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + VALUES_PER_QUERY_MAX)))
                .flatMap(some -> select(Sql.of(source, some)).stream())
                .toList();
    }

    /** Also the withdrawn ones, of this author or, for "", of all. */
    ListRows<FileAttachment> page(PartyId author, ListQuery query) {
        Sql wanted = SqlList.containing(query.text(), "file_name, kind, ref, heat, record_lot")
                .andIf(!author.isEmpty(), "author_party = ?", author);
        return new SqlList("id", Sql.of("attachment WHERE ?", wanted), "added_at DESC, outbox_id DESC, outbox_entry")
                .sortable("file", "file_name")
                .sortable("kind", "kind")
                .sortable("when", "added_at")
                .read(session, query, this::select);
    }

    private List<FileAttachment> select(Sql source) {
        return Sql.of("SELECT * FROM ?", source).list(session, AttachmentRepository::read);
    }

    private static FileAttachment read(ResultSet row) throws SQLException {
        return new FileAttachment(
                row.getString("kind"),
                row.getString("file_hash"),
                row.getString("file_name"),
                subject(row),
                new PartyId(row.getString("author_party")),
                row.getLong("added_at"),
                row.getString("salt"),
                row.getString("details_salt"),
                row.getLong("leaf_index"),
                row.getLong("withdrawn_at"));
    }

    private static AttachmentSubject subject(ResultSet row) throws SQLException {
        if (!row.getString("ref").isEmpty()) {
            return new AttachmentSubject.Items(
                    new BatchRef(row.getString("ref")), row.getInt("first_index"), row.getInt("last_index"));
        } else if (!row.getString("product_id").isEmpty()) {
            return new AttachmentSubject.RecordedLot(
                    new PartyId(row.getString("maker_party")),
                    new ProductId(row.getString("product_id")),
                    row.getString("record_lot"));
        }
        return row.getString("lot_id").isEmpty()
                ? new AttachmentSubject.Heat(new PartyId(row.getString("maker_party")), row.getString("heat"))
                : new AttachmentSubject.ProductionLot(row.getString("lot_id"));
    }

    /** False if there is none, or it is withdrawn already. */
    boolean withdraw(String id, long now) {
        return Sql.of("UPDATE attachment SET withdrawn_at = ? WHERE id = ? AND withdrawn_at = 0", now, Sql.ascii(id))
                        .update(session)
                > 0;
    }

    long firstDue(long otherwise) {
        return Sql.of("SELECT COALESCE(MIN(due_at), ?) FROM attachment WHERE leaf_index = 0", otherwise)
                .number(session);
    }

    /** The rows of the outbox that have pending notes. */
    List<Long> dueSubmissions(long now, int rowsMax) {
        return Sql.of(
                        "SELECT DISTINCT outbox_id FROM attachment WHERE leaf_index = 0 AND due_at <= ? ORDER BY outbox_id LIMIT ?",
                        now,
                        rowsMax)
                .list(session, row -> row.getLong("outbox_id"));
    }

    void setFinal(long outboxId, long firstLeaf) {
        Sql.of(
                        "UPDATE attachment SET leaf_index = ? + outbox_entry WHERE leaf_index = 0 AND outbox_id = ?",
                        firstLeaf,
                        outboxId)
                .execute(session);
    }

    void setResubmitted(long refusedId, long outboxId, long dueAt) {
        Sql.of(
                        "UPDATE attachment SET outbox_id = ?, due_at = ? WHERE leaf_index = 0 AND outbox_id = ?",
                        outboxId,
                        dueAt,
                        refusedId)
                .execute(session);
    }

    static FeatureUsageProbe featureUse() {
        return new FeatureUsageProbe(OptionalBrandFeature.ATTACHMENTS, "SELECT 1 FROM attachment");
    }
}
