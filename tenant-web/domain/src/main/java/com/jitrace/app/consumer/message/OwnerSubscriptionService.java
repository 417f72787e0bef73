package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.ownership.SignedOwnerRequest;
import com.jitrace.app.consumer.push.PushAddress;
import com.jitrace.app.consumer.push.PushSender;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Lets an owner say where messages about an item go. The owner's key signs each request (docs/protect/owner-messages.md). */
@ApplicationScoped
public class OwnerSubscriptionService {
    /** A further phone replaces the oldest. */
    static final int PHONES_MAX = 5;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PushSender push;
    private final OwnerMailSender ownerMailSender;
    private final OwnerContactRepository ownerContactRepository;
    private final OwnerInboxRepository ownerInboxRepository;

    @Inject
    OwnerSubscriptionService(
            UnitOfWork unitOfWork,
            Databases databases,
            PushSender push,
            OwnerMailSender ownerMailSender,
            OwnerContactRepository ownerContactRepository,
            OwnerInboxRepository ownerInboxRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.push = push;
        this.ownerMailSender = ownerMailSender;
        this.ownerContactRepository = ownerContactRepository;
        this.ownerInboxRepository = ownerInboxRepository;
    }

    public OwnerRequestResult<OwnerMessagePreferences> read(OwnableItem item, SignedOwnerRequest request) {
        return item.askedBy("subscriptions", request, SignedOwnerRequest.VALID_MAX)
                .then(owner -> choices(item));
    }

    /** @param request its subject is a {@link PushAddress} */
    public OwnerRequestResult<OwnerMessagePreferences> addPhone(
            OwnableItem item, SignedOwnerRequest request, Language language) {
        return item.askedBy("push", request, SignedOwnerRequest.VALID_MAX).then(owner -> {
            if (PushAddress.read(request.subject()).filter(push::allows).isEmpty()) {
                return OwnerRequestRefusalReason.PUSH_ADDRESS.answer();
            }
            add(item, OwnerContact.Medium.PUSH, request.subject(), request, language);
            return choices(item);
        });
    }

    /**
     * Replaces the mail address, and asks its reader to confirm it.
     *
     * @param request its subject is the address, a space and a secret of the owner. Items with the same subject share one confirmation; without the
     *     secret, a stranger could use it too.
     */
    public OwnerRequestResult<OwnerMessagePreferences> setMail(
            OwnableItem item, SignedOwnerRequest request, Language language) {
        return item.askedBy("mail", request, SignedOwnerRequest.VALID_MAX).then(owner -> {
            String[] parts = request.subject().split(" ", 2);
            Optional<MailRecipient> to = MailRecipient.read(parts[0], language);
            if (to.isEmpty() || parts.length < 2 || !parts[1].matches("[0-9a-f]{32,64}")) {
                return OwnerRequestRefusalReason.MAIL_ADDRESS.answer();
            } else if (!ownerMailSender.isOpen()) {
                return OwnerRequestRefusalReason.MAIL_OFF.answer();
            } else if (!ownerMailSender.mayAsk(to.get())) {
                return OwnerRequestRefusalReason.MAIL_TOO_OFTEN.answer();
            }
            OwnerContact contact = add(item, OwnerContact.Medium.MAIL, to.get().address(), request, language);
            if (!contact.confirmed()) {
                ownerMailSender.askToConfirm(contact, item);
            }
            return choices(item);
        });
    }

    /** @param request its subject is yes or no */
    public OwnerRequestResult<OwnerMessagePreferences> chooseNews(OwnableItem item, SignedOwnerRequest request) {
        return change(
                item,
                "news",
                request,
                Set.of("yes", "no"),
                () -> ownerContactRepository.setNews(
                        item.name(), request.subject().equals("yes")));
    }

    /** @param request its subject is push, for all phones, or mail */
    public OwnerRequestResult<OwnerMessagePreferences> erase(OwnableItem item, SignedOwnerRequest request) {
        return change(
                item,
                "unsubscribe",
                request,
                Set.of("push", "mail"),
                () -> ownerContactRepository.erase(
                        item.name(),
                        OwnerContact.Medium.valueOf(request.subject().toUpperCase(Locale.ROOT))));
    }

    private OwnerRequestResult<OwnerMessagePreferences> change(
            OwnableItem item, String act, SignedOwnerRequest request, Set<String> subjects, Runnable change) {
        if (!subjects.contains(request.subject())) {
            return OwnerRequestRefusalReason.WORDS.answer();
        }
        return item.askedBy(act, request, SignedOwnerRequest.VALID_MAX).then(owner -> {
            databases.inTransaction(item.issued().brand(), () -> {
                change.run();
                return true;
            });
            return choices(item);
        });
    }

    private OwnerContact add(
            OwnableItem item,
            OwnerContact.Medium medium,
            String address,
            SignedOwnerRequest request,
            Language language) {
        return databases.inTransaction(item.issued().brand(), () -> {
            OwnerContact added = ownerContactRepository.add(
                    item, medium, address, SecretTokens.sha256(request.subject()), language, unitOfWork.newId());
            ownerContactRepository.keepNewest(item.name(), medium, medium == OwnerContact.Medium.PUSH ? PHONES_MAX : 1);
            return added;
        });
    }

    private OwnerRequestResult<OwnerMessagePreferences> choices(OwnableItem item) {
        return databases.readOnly(item.issued().brand(), () -> {
            List<OwnerContact> contacts = ownerContactRepository.ofItem(item.name());
            Optional<OwnerContact> mailbox = contacts.stream()
                    .filter(contact -> contact.medium() == OwnerContact.Medium.MAIL)
                    .findFirst();

            return OwnerRequestResult.of(new OwnerMessagePreferences(
                    contacts.stream()
                            .filter(contact -> contact.medium() == OwnerContact.Medium.PUSH)
                            .map(OwnerContact::recipient)
                            .toList(),
                    mailbox.map(OwnerContact::address),
                    mailbox.filter(OwnerContact::confirmed).isPresent(),
                    ownerMailSender.isOpen(),
                    contacts.stream().anyMatch(OwnerContact::news),
                    ownerInboxRepository.newsSentTo(contacts)));
        });
    }
}
