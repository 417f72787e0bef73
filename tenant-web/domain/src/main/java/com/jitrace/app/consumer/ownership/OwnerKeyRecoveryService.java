package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.chain.entry.OwnerRecoveryStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** The side of a recovery that belongs to the person who lost the key: ask the brand, follow the case, finish it. */
@ApplicationScoped
public class OwnerKeyRecoveryService {
    static final int WORDS_CHARACTERS_MAX = 1_000;
    /** Cases of one item that the brand has not decided. */
    static final int OPEN_MAX = 3;

    private final OwnerActSubmitter ownerActSubmitter;
    private final FirstOwnerClaimService firstOwnerClaimService;
    private final ClosedBrandFinder closedBrandFinder;
    private final IdGenerator idGenerator;
    private final OwnerRecoveryRepository ownerRecoveryRepository;
    private final OwnershipOutboxQueries ownershipOutboxQueries;

    @Inject
    OwnerKeyRecoveryService(
            OwnerActSubmitter ownerActSubmitter,
            FirstOwnerClaimService firstOwnerClaimService,
            ClosedBrandFinder closedBrandFinder,
            IdGenerator idGenerator,
            OwnerRecoveryRepository ownerRecoveryRepository,
            OwnershipOutboxQueries ownershipOutboxQueries) {
        this.ownerActSubmitter = ownerActSubmitter;
        this.firstOwnerClaimService = firstOwnerClaimService;
        this.closedBrandFinder = closedBrandFinder;
        this.idGenerator = idGenerator;
        this.ownerRecoveryRepository = ownerRecoveryRepository;
        this.ownershipOutboxQueries = ownershipOutboxQueries;
    }

    /** Opens a case; one for the same key that was declined or stopped begins again. */
    public OwnerRequestResult<OwnerKeyRecoveryCase.Stage> ask(
            OwnableItem item, String hiddenCode, String key, String words) {
        if (words.isBlank() || words.length() > WORDS_CHARACTERS_MAX) {
            return OwnerRequestRefusalReason.WORDS.answer();
        } else if (!OwnableItem.isKey(key)) {
            return OwnerRequestRefusalReason.SIGNATURE.answer();
        }
        closedBrandFinder.noteCase(item);
        return item.owner()
                .then(owner -> firstOwnerClaimService.checkHiddenCode(item, hiddenCode))
                .then(known -> ownerActSubmitter.alone(item, () -> {
                    Optional<OwnerKeyRecoveryCase.Stage> running = stage(item, key)
                            .filter(stage -> stage != OwnerKeyRecoveryCase.Stage.DECLINED
                                    && stage != OwnerKeyRecoveryCase.Stage.STOPPED);
                    return running.map(OwnerRequestResult::of).orElseGet(() -> open(item, key, words));
                }));
    }

    private OwnerRequestResult<OwnerKeyRecoveryCase.Stage> open(OwnableItem item, String key, String words) {
        if (ownerRecoveryRepository.countUndecidedOf(item.id()) >= OPEN_MAX) {
            return OwnerRequestRefusalReason.TOO_OFTEN.answer();
        }
        ownerRecoveryRepository.open(idGenerator.next(), item, key, words.strip());
        return OwnerRequestResult.of(OwnerKeyRecoveryCase.Stage.ASKED);
    }

    public OwnerRequestResult<OwnerKeyRecoveryCase.Stage> follow(OwnableItem item, String key) {
        return ownerActSubmitter
                .read(item, () -> stage(item, key))
                .map(OwnerRequestResult::of)
                .orElseGet(OwnerRequestRefusalReason.NOTHING_TO_DO::answer);
    }

    private Optional<OwnerKeyRecoveryCase.Stage> stage(OwnableItem item, String key) {
        return ownerRecoveryRepository
                .find(item.id(), AsciiColumn.searchValue(key))
                .map(found -> found.stage(item, submission -> ownershipOutboxQueries.isOnItsWay(submission, item)));
    }

    /** Takes a case back with its words. Until the brand announces the key, only the person who asked knows it. */
    public void withdraw(OwnableItem item, String key) {
        ownerActSubmitter.alone(item, () -> {
            ownerRecoveryRepository.deleteUndecided(item.id(), AsciiColumn.searchValue(key));
            return true;
        });
    }

    /** Gives the item to the announced key after the waiting time. */
    public OwnerRequestResult<Long> finish(OwnableItem item, String key, String sig) {
        if (item.verdict()
                .owner()
                .flatMap(ItemOwnership::recovery)
                .filter(announced -> announced.key().equals(key) && announced.from() <= item.now())
                .isEmpty()) {
            return OwnerRequestRefusalReason.RECOVERY_NOT_DUE.answer();
        }
        return OwnableItem.isSigned(
                        key,
                        DomainSeparationTag.OWNER.before(
                                OwnerRecoveryStatement.signed(item.chain(), item.name(), key, item.sequence())),
                        sig)
                ? ownerActSubmitter.alone(
                        item, () -> ownerActSubmitter.carry(item, new OwnerRecoveryStatement(item.name(), key, sig)))
                : OwnerRequestRefusalReason.SIGNATURE.answer();
    }
}
