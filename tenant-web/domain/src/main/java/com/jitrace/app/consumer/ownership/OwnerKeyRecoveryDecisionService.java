package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SamePersonAccountFinder;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.chain.entry.OwnerKeyRecoveryNoticeStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The brand's side of a recovery: it announces the new key on the chain, or declines. Two operators stand in for a brand that has left. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.OPERATOR})
public class OwnerKeyRecoveryDecisionService {
    private static final int ROWS_MAX = 25;

    /** A case with what the record says of its item. */
    public record CaseFile(OwnerKeyRecoveryCase request, OwnableItem item, OwnerKeyRecoveryCase.Stage stage) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ClosedBrandFinder closedBrandFinder;
    private final SamePersonAccountFinder samePersonAccountFinder;
    private final OwnableItemFinder ownableItemFinder;
    private final OwnerActSubmitter ownerActSubmitter;
    private final OwnerRecoveryRepository ownerRecoveryRepository;
    private final OwnershipOutboxQueries ownershipOutboxQueries;

    @Inject
    OwnerKeyRecoveryDecisionService(
            UnitOfWork unitOfWork,
            Databases databases,
            ClosedBrandFinder closedBrandFinder,
            SamePersonAccountFinder samePersonAccountFinder,
            OwnableItemFinder ownableItemFinder,
            OwnerActSubmitter ownerActSubmitter,
            OwnerRecoveryRepository ownerRecoveryRepository,
            OwnershipOutboxQueries ownershipOutboxQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.closedBrandFinder = closedBrandFinder;
        this.samePersonAccountFinder = samePersonAccountFinder;
        this.ownableItemFinder = ownableItemFinder;
        this.ownerActSubmitter = ownerActSubmitter;
        this.ownerRecoveryRepository = ownerRecoveryRepository;
        this.ownershipOutboxQueries = ownershipOutboxQueries;
    }

    /** The oldest cases that wait for a decision, then the newest others. */
    public List<CaseFile> all() {
        return Stream.concat(
                        files(() -> ownerRecoveryRepository.oldestUndecided(ROWS_MAX)),
                        files(() -> ownerRecoveryRepository.newestDecided(ROWS_MAX)))
                .toList();
    }

    public long waiting() {
        if (unitOfWork.user().has(Role.OPERATOR)) {
            return files(() -> ownerRecoveryRepository.oldestUndecided(ROWS_MAX))
                    .count();
        }
        return unitOfWork.inTransaction(ownerRecoveryRepository::countUndecided);
    }

    private Stream<CaseFile> files(Supplier<List<OwnerKeyRecoveryCase>> cases) {
        SignedInUser who = unitOfWork.user();
        return who.has(Role.OPERATOR)
                ? closedBrandFinder.withCases().stream()
                        .flatMap(brand -> files(brand, cases))
                        .filter(file -> closedBrandFinder.made(file.item()))
                : files(who.organisation(), cases);
    }

    private Stream<CaseFile> files(OrganisationId brand, Supplier<List<OwnerKeyRecoveryCase>> cases) {
        return databases.inTransaction(brand, cases).stream()
                .flatMap(one -> ownableItemFinder.find(one.getCode()).stream()
                        .map(item -> new CaseFile(
                                one,
                                item,
                                ownerActSubmitter.read(
                                        item,
                                        () -> one.stage(
                                                item,
                                                submission -> ownershipOutboxQueries.isOnItsWay(submission, item))))));
    }

    public OwnerRequestResult<OwnerKeyRecoveryCase.Stage> decide(String id, boolean announce) {
        SignedInUser who = unitOfWork.user();
        RequestOrigin.requireRecentFactor();
        Optional<CaseFile> file = files(() -> undecided(id).stream().toList()).findFirst();
        if (file.isEmpty()) {
            return OwnerRequestRefusalReason.NOTHING_TO_DO.answer();
        }
        OwnableItem item = file.get().item();
        // a second announcement replaces the first; one that was never finished must not block the item for good
        if (announce
                && item.verdict()
                        .owner()
                        .flatMap(ItemOwnership::recovery)
                        .filter(running -> running.from() > item.now())
                        .isPresent()) {
            return OwnerRequestRefusalReason.RECOVERY_RUNNING.answer();
        }
        if (announce && who.has(Role.OPERATOR) && !isSecond(who, item, id)) {
            return OwnerRequestRefusalReason.SECOND_OPERATOR.answer();
        }
        OwnerKeyRecoveryNoticeStatement notice = new OwnerKeyRecoveryNoticeStatement(
                item.name(), file.get().request().getNewKey(), Optional.empty());
        return ownerActSubmitter.alone(item, () -> {
            Optional<OwnerKeyRecoveryCase> current = undecided(id);
            if (current.isEmpty()) {
                return OwnerRequestRefusalReason.NOTHING_TO_DO.answer();
            } else if (!announce) {
                current.get().decline();
                return OwnerRequestResult.of(OwnerKeyRecoveryCase.Stage.DECLINED);
            }
            current.get().announce(ownerActSubmitter.announce(item, who, notice));
            return OwnerRequestResult.of(OwnerKeyRecoveryCase.Stage.ANNOUNCED);
        });
    }

    private Optional<OwnerKeyRecoveryCase> undecided(String id) {
        return ownerRecoveryRepository.findUndecided(AsciiColumn.searchValue(id));
    }

    /** Notes the first operator's yes; true for that of another person. */
    private boolean isSecond(SignedInUser operator, OwnableItem item, String caseId) {
        Optional<String> first = ownerActSubmitter.alone(
                item, () -> undecided(caseId).map(open -> open.approveAs(operator.accountId())));
        return first.stream()
                .anyMatch(id -> !id.equals(operator.accountId())
                        && !samePersonAccountFinder.anotherMustDecide(operator, id, Set.of(Role.OPERATOR)));
    }
}
