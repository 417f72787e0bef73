package com.jitrace.app.consumer.ownership;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** Proof links: an owner shows a stranger that the item is theirs, without giving away its code. */
@ApplicationScoped
public class OwnershipProofService {
    static final Duration OPEN_MAX = Duration.ofDays(31);
    static final int WORDS_CHARACTERS_MAX = 120;
    /** Of one item; an ended link counts until its time is over. */
    static final int LINKS_MAX = 50;

    private static final Duration ANSWER_COUNTS_FOR = Duration.ofMinutes(10);
    private static final int REF_CHARACTERS = 5;
    private static final int HASH_CHARACTERS = 20;

    /**
     * A link that is open.
     *
     * @param request its subject says whom the link is for
     * @param digits of the owner's last live answer, or ""
     */
    public record OpenLink(OwnableItem item, SignedOwnerRequest request, String digits, long answeredAt) {
        /** The seconds since the owner answered with these digits. */
        public Optional<Long> answeredAgo(String asked) {
            Duration age = Duration.ofMillis(Math.max(0, item.now() - answeredAt));
            return digits.equals(asked) && age.compareTo(ANSWER_COUNTS_FOR) <= 0
                    ? Optional.of(age.toSeconds())
                    : Optional.empty();
        }
    }

    private final OwnerActSubmitter ownerActSubmitter;
    private final OwnableItemFinder ownableItemFinder;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final Databases databases;
    private final OwnerProofLinkRepository ownerProofLinkRepository;

    @Inject
    OwnershipProofService(
            OwnerActSubmitter ownerActSubmitter,
            OwnableItemFinder ownableItemFinder,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            Databases databases,
            OwnerProofLinkRepository ownerProofLinkRepository) {
        this.ownerActSubmitter = ownerActSubmitter;
        this.ownableItemFinder = ownableItemFinder;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.databases = databases;
        this.ownerProofLinkRepository = ownerProofLinkRepository;
    }

    /** Opens a link and gives its number. */
    public OwnerRequestResult<String> show(OwnableItem item, SignedOwnerRequest request) {
        if (request.subject().isBlank() || request.subject().length() > WORDS_CHARACTERS_MAX) {
            return OwnerRequestRefusalReason.WORDS.answer();
        } else if (item.isStolen()) {
            return OwnerRequestRefusalReason.STOLEN.answer();
        }
        String number = item.issued().ref()
                + Hash.over(request.sig().getBytes(StandardCharsets.UTF_8))
                        .hex()
                        .substring(0, HASH_CHARACTERS);
        return item.askedBy("show", request, OPEN_MAX)
                .then(owner -> ownerActSubmitter.alone(item, () -> {
                    ownerProofLinkRepository.deleteExpired(item.id(), item.now());
                    if (ownerProofLinkRepository.countOfOwner(
                                    item.id(), owner.since().entry())
                            >= LINKS_MAX) {
                        return OwnerRequestRefusalReason.TOO_OFTEN.answer();
                    }
                    ownerProofLinkRepository.insert(
                            number, item.id(), owner.since().entry(), request);
                    return OwnerRequestResult.of(number);
                }));
    }

    /** @param request its subject is the link's number */
    public OwnerRequestResult<ItemOwnership> end(OwnableItem item, SignedOwnerRequest request) {
        return change(item, "end", request, () -> ownerProofLinkRepository.end(item.id(), request.subject()));
    }

    /** @param request its subject are the four digits that a reader asked for */
    public OwnerRequestResult<ItemOwnership> answer(OwnableItem item, SignedOwnerRequest request) {
        return request.subject().matches("[0-9]{4}")
                ? change(
                        item,
                        "answer",
                        request,
                        () -> ownerProofLinkRepository.storeAnswer(item.id(), request.subject(), item.now()))
                : OwnerRequestRefusalReason.WORDS.answer();
    }

    private OwnerRequestResult<ItemOwnership> change(
            OwnableItem item, String act, SignedOwnerRequest request, Runnable change) {
        return item.askedBy(act, request, SignedOwnerRequest.VALID_MAX)
                .then(owner -> ownerActSubmitter.alone(item, () -> {
                    change.run();
                    return OwnerRequestResult.of(owner);
                }));
    }

    /** Empty for a link that ended, whatever the reason, and for one that never existed. */
    public Optional<OpenLink> find(String number) {
        return Optional.of(number)
                .filter(given -> given.matches("[0-9A-Z]{5}[0-9a-f]{20}"))
                .flatMap(given -> codeBatchIssuerRepository.owner(new BatchRef(given.substring(0, REF_CHARACTERS))))
                .flatMap(brand -> databases.inTransaction(brand, () -> ownerProofLinkRepository.find(number)))
                .flatMap(row -> ownableItemFinder
                        .findStored(row.item())
                        .filter(item -> item.isOwnedSince(row.since())
                                && item.now() <= row.request().notAfter())
                        .map(item -> new OpenLink(item, row.request(), row.digits(), row.answeredAt())));
    }
}
