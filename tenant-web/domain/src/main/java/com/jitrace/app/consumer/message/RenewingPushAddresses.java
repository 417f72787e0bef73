package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.OwnerAnswer;
import com.jitrace.app.consumer.ownership.OwnerRefusal;
import com.jitrace.app.consumer.push.PushAddress;
import com.jitrace.app.consumer.push.PushSender;
import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.projection.BatchOwnerRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/**
 * Moves an owner's messages to the subscription with which a browser has replaced its earlier one. The owner's key is locked then, so the earlier
 * subscription is the credential: only that browser knows its secret.
 */
@ApplicationScoped
public class RenewingPushAddresses {
    static final int BATCHES_MAX = 100;

    private final Databases databases;
    private final BatchOwnerRepository batchOwnerRepository;
    private final PushSender push;

    @Inject
    RenewingPushAddresses(Databases databases, BatchOwnerRepository batchOwnerRepository, PushSender push) {
        this.databases = databases;
        this.batchOwnerRepository = batchOwnerRepository;
        this.push = push;
    }

    /**
     * Gives the number of items concerned; repeatable.
     *
     * @param batches of the owner's items, which lead to their brands
     */
    public OwnerAnswer<Integer> renew(List<String> batches, String earlier, String renewed) {
        if (batches.size() > BATCHES_MAX || !batches.stream().allMatch(ref -> ref.matches("[0-9A-Z]{5}"))) {
            return OwnerRefusal.WORDS.answer();
        } else if (earlier.equals(renewed)
                || PushAddress.read(renewed).filter(push::allows).isEmpty()) {
            return OwnerRefusal.PUSH_ADDRESS.answer();
        }
        return OwnerAnswer.of(batches.stream()
                .flatMap(ref -> batchOwnerRepository.owner(ref).stream())
                .distinct()
                .mapToInt(brand -> databases.of(brand, session -> move(session, earlier, renewed)))
                .sum());
    }

    private static int move(Session session, String earlier, String renewed) {
        OwnerContactRepository rows = new OwnerContactRepository(session);
        String recipient = Secrets.sha256(renewed);
        List<Contact> contacts = rows.where(Sql.of("medium = 'PUSH' AND recipient = ?", Secrets.sha256(earlier)));
        for (Contact contact : contacts) {
            if (rows.where(Sql.of("? AND recipient = ?", OwnerContactRepository.about(contact.item()), recipient))
                    .isEmpty()) {
                Sql.of(
                                "UPDATE owner_contact SET address = ?, recipient = ? WHERE id = ?",
                                renewed,
                                recipient,
                                contact.id())
                        .execute(session);
            } else {
                rows.erase(List.of(contact.id()));
            }
        }
        return contacts.size();
    }
}
