package com.jitrace.app.consumer.dispute;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.ownership.OwnerActSubmitter;
import com.jitrace.app.consumer.ownership.OwnerClaimRightRepository;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.ownership.OwnershipOutboxQueries;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.chain.entry.DisputeStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The brand's side of a dispute. The validators enforce its limits: no voiding without notice, and none against a recorded sale. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class DisputeDecisionService {
    public static final int PAGE_ROWS = 20;

    /**
     * A case with what the record says of its item.
     *
     * @param steps what the brand can do now; none while its last step waits for the chain
     */
    public record DisputeFile(DisputeCase dispute, OwnableItem item, List<DisputeAction> steps) {}

    private final UnitOfWork unitOfWork;
    private final OwnableItemFinder ownableItemFinder;
    private final OwnerActSubmitter ownerActSubmitter;
    private final ChainRulesVersion rules;
    private final CodeLookup codeLookup;
    private final OwnerDisputeRepository ownerDisputeRepository;
    private final OwnerClaimRightRepository ownerClaimRightRepository;
    private final OwnershipOutboxQueries ownershipOutboxQueries;

    @Inject
    DisputeDecisionService(
            UnitOfWork unitOfWork,
            OwnableItemFinder ownableItemFinder,
            OwnerActSubmitter ownerActSubmitter,
            ChainRulesVersion rules,
            CodeLookup codeLookup,
            OwnerDisputeRepository ownerDisputeRepository,
            OwnerClaimRightRepository ownerClaimRightRepository,
            OwnershipOutboxQueries ownershipOutboxQueries) {
        this.codeLookup = codeLookup;
        this.unitOfWork = unitOfWork;
        this.ownableItemFinder = ownableItemFinder;
        this.ownerActSubmitter = ownerActSubmitter;
        this.rules = rules;
        this.ownerDisputeRepository = ownerDisputeRepository;
        this.ownerClaimRightRepository = ownerClaimRightRepository;
        this.ownershipOutboxQueries = ownershipOutboxQueries;
    }

    /** The open cases, oldest first, and then the decided ones, newest first. Pages are counted from 0. */
    public List<DisputeFile> page(int number) {
        return files(() -> ownerDisputeRepository.page(
                (int) Math.min((long) number * PAGE_ROWS, Integer.MAX_VALUE - PAGE_ROWS), PAGE_ROWS));
    }

    public long countOpen() {
        return unitOfWork.inTransaction(ownerDisputeRepository::countOpen);
    }

    private List<DisputeFile> files(Supplier<List<DisputeCase>> cases) {
        return unitOfWork.inTransaction(cases).stream()
                .flatMap(dispute -> ownableItemFinder.findStored(dispute.getItem()).stream()
                        .map(item -> new DisputeFile(
                                dispute, item, ownerActSubmitter.read(item, () -> steps(dispute.getId(), item)))))
                .toList();
    }

    private List<DisputeAction> steps(String id, OwnableItem item) {
        return decidable(id, item)
                .map(dispute -> DisputeAction.possible(dispute, item))
                .orElse(List.of());
    }

    /** The case, if it is open and no step about its item waits for the chain. */
    private Optional<DisputeCase> decidable(String id, OwnableItem item) {
        List<DisputeCase> open = ownerDisputeRepository.openOf(item.id());
        if (open.stream().anyMatch(dispute -> ownershipOutboxQueries.isOnItsWay(dispute.getOutboxId(), item))) {
            return Optional.empty();
        }
        return open.stream().filter(dispute -> dispute.getId().equals(id)).findFirst();
    }

    /** Opens a case without a buyer, for example when a shop still has an item that is registered. */
    public OwnerRequestResult<OwnableItem> open(String scanned) {
        Optional<OwnableItem> found = codeLookup
                .read(unitOfWork.user().organisation(), scanned)
                .flatMap(code -> ownableItemFinder.find(code.value()))
                .filter(item -> item.issued().brand().equals(unitOfWork.user().organisation()));
        if (found.isEmpty()) {
            return OwnerRequestRefusalReason.UNKNOWN_CODE.answer();
        }
        OwnableItem item = found.get();
        if (item.verdict().owner().isEmpty()) {
            return OwnerRequestRefusalReason.NO_OWNER.answer();
        }
        return ownerActSubmitter.alone(item, () -> {
            if (ownerDisputeRepository.openOf(item.id()).isEmpty()) {
                ownerDisputeRepository.open(unitOfWork.newId(), item, "", "");
                ownerClaimRightRepository.noteCodeKnown(item);
            }
            return OwnerRequestResult.of(item);
        });
    }

    public OwnerRequestResult<DisputeAction> decide(String id, DisputeAction step) {
        RequestOrigin.requireRecentFactor();
        if (step == DisputeAction.MARK && !rules.haveDisputes()) {
            return OwnerRequestRefusalReason.RULES_TOO_OLD.answer();
        }
        return files(() -> ownerDisputeRepository.find(AsciiColumn.searchValue(id)).stream()
                        .toList())
                .stream()
                .findFirst()
                .map(file -> ownerActSubmitter.alone(file.item(), () -> take(file, step)))
                .orElseGet(OwnerRequestRefusalReason.NOTHING_TO_DO::answer);
    }

    private OwnerRequestResult<DisputeAction> take(DisputeFile file, DisputeAction step) {
        OwnableItem item = file.item();
        Optional<DisputeCase> current = decidable(file.dispute().getId(), item)
                .filter(dispute -> DisputeAction.possible(dispute, item).contains(step));
        if (current.isEmpty()) {
            return OwnerRequestRefusalReason.NOTHING_TO_DO.answer();
        }
        DisputeCase dispute = current.get();
        switch (step) {
            case MARK -> announce(dispute, item, DisputeStatement.Kind.DISPUTE);
            case VOID -> announce(dispute, item, DisputeStatement.Kind.VOID);
            case UPHOLD -> announce(dispute, item, DisputeStatement.Kind.UPHOLD);
            case ACCEPT -> {
                ownerClaimRightRepository.grant(item, dispute.getBuyerKey().orElseThrow());
                dispute.close(DisputeCase.Outcome.ACCEPTED);
            }
            case DECLINE -> dispute.close(DisputeCase.Outcome.DECLINED);
        }
        return OwnerRequestResult.of(step);
    }

    private void announce(DisputeCase dispute, OwnableItem item, DisputeStatement.Kind kind) {
        dispute.noteAnnouncement(
                ownerActSubmitter.announce(item, unitOfWork.user(), new DisputeStatement(kind, item.name())));
    }
}
