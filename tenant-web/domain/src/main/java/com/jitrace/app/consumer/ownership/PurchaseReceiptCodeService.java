package com.jitrace.app.consumer.ownership;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A shop hands an item to its buyer at the counter: a secret link for the receipt, which registers the item without its hidden code. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.CLERK})
public class PurchaseReceiptCodeService {
    /** Short, so that staff cannot later take the items that their buyers never registered. */
    static final Duration AFTER_SALE_MAX = Duration.ofMinutes(30);

    static final Duration VALID_FOR = Duration.ofDays(14);

    public record ReceiptCode(SecretText url, Instant expires) {}

    private final UnitOfWork unitOfWork;
    private final OwnableItemFinder ownableItemFinder;
    private final OwnerActSubmitter ownerActSubmitter;
    private final OrganisationDirectory organisationDirectory;
    private final BaseUrl base;
    private final CodeLookup codeLookup;
    private final OwnerClaimRightRepository ownerClaimRightRepository;

    @Inject
    PurchaseReceiptCodeService(
            UnitOfWork unitOfWork,
            OwnableItemFinder ownableItemFinder,
            OwnerActSubmitter ownerActSubmitter,
            OrganisationDirectory organisationDirectory,
            BaseUrl base,
            CodeLookup codeLookup,
            OwnerClaimRightRepository ownerClaimRightRepository) {
        this.codeLookup = codeLookup;
        this.unitOfWork = unitOfWork;
        this.ownableItemFinder = ownableItemFinder;
        this.ownerActSubmitter = ownerActSubmitter;
        this.organisationDirectory = organisationDirectory;
        this.base = base;
        this.ownerClaimRightRepository = ownerClaimRightRepository;
    }

    /**
     * A second code for a sale replaces the first. An unknown code is answered like another shop's sale, so that codes cannot be guessed here.
     *
     * @param hiddenCode needed only for an item that a partner took back without having sold it; otherwise ""
     */
    public OwnerRequestResult<ReceiptCode> issue(String scanned, String hiddenCode) {
        return codeLookup
                .read(unitOfWork.user().organisation(), scanned)
                .flatMap(ownableItemFinder::findUpToDate)
                .filter(this::isJustSoldHere)
                .map(item -> issueFor(item, hiddenCode))
                .orElseGet(OwnerRequestRefusalReason.NOT_JUST_SOLD::answer);
    }

    private boolean isJustSoldHere(OwnableItem item) {
        return item.recordedSale()
                .filter(sale -> item.now() <= sale.blockTime() + AFTER_SALE_MAX.toMillis())
                .flatMap(sale -> organisationDirectory
                        .findParty(
                                unitOfWork.user().organisation(), item.issued().brand(), PartyScope.ACTIVE_OR_OFFERED)
                        .filter(party -> party.id().equals(sale.author())))
                .isPresent();
    }

    /** Wrong codes are not counted: only the signed-in seller can try, and its brand has an alert about the item. */
    private Optional<OwnerRequestRefusalReason> withoutProofOfPossession(OwnableItem item, String hiddenCode) {
        if (!item.hadForeignReturn()
                || ownerActSubmitter.read(item, () -> codeLookup.isHiddenCode(item.issued(), hiddenCode))) {
            return Optional.empty();
        }
        return Optional.of(
                hiddenCode.isBlank()
                        ? OwnerRequestRefusalReason.HIDDEN_CODE_NEEDED
                        : OwnerRequestRefusalReason.HIDDEN_CODE);
    }

    private OwnerRequestResult<ReceiptCode> issueFor(OwnableItem item, String hiddenCode) {
        Optional<OwnerRequestRefusalReason> obstacle =
                FirstOwnerClaimService.obstacle(item.verdict()).or(() -> withoutProofOfPossession(item, hiddenCode));
        if (obstacle.isPresent()) {
            return obstacle.get().answer();
        }
        String secret = unitOfWork.newId();
        Instant expires = Instant.ofEpochMilli(item.now()).plus(VALID_FOR);
        return ownerActSubmitter.alone(item, () -> {
            ownerClaimRightRepository.keepReceipt(item, secret, expires.toEpochMilli());
            return OwnerRequestResult.of(new ReceiptCode(
                    new SecretText(base + "/m/#claim/" + item.verdict().code() + "/" + secret), expires));
        });
    }
}
