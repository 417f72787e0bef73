package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ChainRecordStatusQueries;
import com.jitrace.app.sync.readmodel.OwnerHistoryQueries;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** The table of contacts, in the caller's transaction on a brand's database. */
@Dependent
class OwnerContactRepository implements RestoredLinkOwner {

    private static final Sql OWNERSHIP_ENDED =
            OwnerHistoryQueries.hasEnded(Sql.of("c.ref"), Sql.of("c.item_index"), Sql.of("c.since_leaf"));

    private final Session session;

    @Inject
    OwnerContactRepository(Session session) {
        this.session = session;
    }

    @Override
    public void endAfterRestore(long now) {
        Sql.of("DELETE FROM owner_contact WHERE confirmed = FALSE").execute(session);
        // warnings go on, because a missed recall does more harm than an unwanted message
        Sql.of("UPDATE owner_contact SET news = FALSE").execute(session);
    }

    private static Sql about(ItemReference item) {
        return Sql.of("ref = ? AND item_index = ?", item.batch(), item.index());
    }

    /** Oldest first. Those of former owners are left out, even before they are erased. */
    private List<OwnerContact> where(Sql condition) {
        return Sql.of("SELECT c.* FROM owner_contact c WHERE (?) AND NOT ? ORDER BY id", condition, OWNERSHIP_ENDED)
                .list(session, OwnerContactRepository::contact);
    }

    /** The same without addresses, for audiences of any size. */
    private List<OwnerMessageRepository.Target> audience(Sql condition) {
        return Sql.of(
                        "SELECT id, ref, item_index, recipient, medium FROM owner_contact c WHERE confirmed AND (?) AND NOT ?",
                        condition,
                        OWNERSHIP_ENDED)
                .list(
                        session,
                        row -> new OwnerMessageRepository.Target(
                                row.getLong("id"),
                                new ItemReference(row.getString("ref"), row.getInt("item_index")),
                                row.getString("recipient"),
                                OwnerContact.Medium.valueOf(row.getString("medium"))));
    }

    private static OwnerContact contact(ResultSet row) throws SQLException {
        return new OwnerContact(
                row.getLong("id"),
                new ItemReference(row.getString("ref"), row.getInt("item_index")),
                row.getString("code"),
                OwnerContact.Medium.valueOf(row.getString("medium")),
                row.getString("address"),
                row.getString("recipient"),
                row.getString("token"),
                Language.ofStored(row.getString("language")),
                row.getBoolean("confirmed"),
                row.getBoolean("news"));
    }

    /** Adds a contact of the item's present owner. It takes over the confirmation of the same recipient, and the owner's choice of news. */
    OwnerContact add(
            OwnableItem item,
            OwnerContact.Medium medium,
            String address,
            String recipient,
            Language language,
            String newToken) {
        eraseOfFormerOwners(item.name());
        Optional<OwnerContact> known =
                where(Sql.of("recipient = ?", recipient)).stream().findFirst();
        boolean confirmed = medium == OwnerContact.Medium.PUSH
                || known.filter(OwnerContact::confirmed).isPresent();
        boolean news = where(about(item.name())).stream().anyMatch(OwnerContact::news);
        long since = item.verdict().owner().orElseThrow().since().leafIndex();
        Sql.of(
                        "INSERT INTO owner_contact (ref, item_index, code, since_leaf, medium, address, recipient, token, language, confirmed, news, created_at) VALUES (?) ON DUPLICATE KEY UPDATE language = ?",
                        List.of(
                                item.name().batch(),
                                item.name().index(),
                                item.issued().code().value(),
                                since,
                                medium.name(),
                                address,
                                recipient,
                                known.map(OwnerContact::token).orElse(newToken),
                                language.stored(),
                                confirmed,
                                news,
                                item.now()),
                        language.stored())
                .execute(session);
        return Sql.of("SELECT * FROM owner_contact WHERE ? AND recipient = ? FOR UPDATE", about(item.name()), recipient)
                .list(session, OwnerContactRepository::contact)
                .getFirst();
    }

    void keepNewest(ItemReference item, OwnerContact.Medium medium, int count) {
        erase(where(Sql.of("? AND medium = ?", about(item), medium.name())).reversed().stream()
                .skip(count)
                .map(OwnerContact::id)
                .toList());
    }

    void eraseOfFormerOwners(ItemReference item) {
        erase(Sql.of("SELECT id FROM owner_contact c WHERE ? AND ?", about(item), OWNERSHIP_ENDED)
                .list(session, row -> row.getLong("id")));
    }

    void erase(List<Long> ids) {
        if (!ids.isEmpty()) {
            Sql.of("DELETE FROM owner_contact WHERE id IN (?)", ids).execute(session);
        }
    }

    /** Gives the number of contacts that had the earlier push address. */
    int renewPushAddress(String earlier, String renewed) {

        String recipient = SecretTokens.sha256(renewed);
        List<OwnerContact> contacts = where(Sql.of("medium = 'PUSH' AND recipient = ?", SecretTokens.sha256(earlier)));
        for (OwnerContact contact : contacts) {
            if (where(Sql.of("? AND recipient = ?", about(contact.item()), recipient))
                    .isEmpty()) {
                Sql.of(
                                "UPDATE owner_contact SET address = ?, recipient = ? WHERE id = ?",
                                renewed,
                                recipient,
                                contact.id())
                        .execute(session);
            } else {
                erase(List.of(contact.id()));
            }
        }
        return contacts.size();
    }

    List<OwnerContact> withToken(String token) {
        return where(Sql.of("token = ?", token));
    }

    void confirm(List<Long> ids) {
        Sql.of("UPDATE owner_contact SET confirmed = TRUE WHERE id IN (?)", ids).execute(session);
    }

    void stopNews(List<Long> ids) {
        Sql.of("UPDATE owner_contact SET news = FALSE WHERE id IN (?)", ids).execute(session);
    }

    void setNews(ItemReference item, boolean wanted) {
        Sql.of("UPDATE owner_contact SET news = ? WHERE ?", wanted, about(item)).execute(session);
    }

    void erase(ItemReference item, OwnerContact.Medium medium) {
        Sql.of("DELETE FROM owner_contact WHERE ? AND medium = ?", about(item), medium.name())
                .execute(session);
    }

    List<OwnerContact> ofRecipients(Collection<String> recipients) {
        return where(Sql.of("recipient IN (?)", recipients));
    }

    /** Those who want news, of one product and in one language if these are given. */
    List<OwnerMessageRepository.Target> newsAudience(Optional<ProductId> productId, Optional<Language> language) {
        return audience(Sql.of("news")
                .andIf(
                        productId.isPresent(),
                        "ref IN (?)",
                        ChainRecordStatusQueries.batchesOf(productId.orElse(ProductId.NONE)))
                .andIf(
                        language.isPresent(),
                        "language = ?",
                        language.map(Language::stored).orElse("")));
    }

    boolean isEmpty() {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM owner_contact)").number(session) == 0;
    }

    List<OwnerMessageRepository.Target> everyone() {
        return audience(Sql.of("TRUE"));
    }

    List<OwnerMessageRepository.Target> audienceOfItem(ItemReference item) {
        return audience(about(item));
    }

    List<OwnerMessageRepository.Target> audienceOfBatches(Set<BatchRef> refs) {
        return audience(Sql.of("ref IN (?)", refs));
    }

    long countSubscribers() {
        return Sql.of("SELECT COUNT(DISTINCT recipient) FROM owner_contact WHERE confirmed AND news")
                .number(session);
    }

    void eraseRecipients(List<String> recipients) {
        Sql.of("DELETE FROM owner_contact WHERE recipient IN (?)", recipients).execute(session);
    }

    List<OwnerContact> ofItem(ItemReference name) {
        return where(about(name));
    }
}
