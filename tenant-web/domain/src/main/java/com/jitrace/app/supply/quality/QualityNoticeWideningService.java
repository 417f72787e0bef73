package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService.Done;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService.NotDone;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService.Outcome;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService.Unknown;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds goods to an own notice, such as the lot of a part inside the product that a customer complained about. The notice's hold and its unanswered
 * claims follow in the same transaction, so that neither says more than is true.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class QualityNoticeWideningService {
    private final UnitOfWork unitOfWork;
    private final NamedGoodsFinder namedGoodsFinder;
    private final QualityNoticeRepository qualityNoticeRepository;
    private final ComplaintRepository complaintRepository;
    private final QualityClaimRepository qualityClaimRepository;
    private final QualityClaimShareFinder qualityClaimShareFinder;
    private final SupplierLotQueries supplierLotQueries;
    private final PartQueries partQueries;
    private final PartHoldService partHoldService;
    private final EventPublisher eventPublisher;

    @Inject
    QualityNoticeWideningService(
            UnitOfWork unitOfWork,
            NamedGoodsFinder namedGoodsFinder,
            QualityNoticeRepository qualityNoticeRepository,
            ComplaintRepository complaintRepository,
            QualityClaimRepository qualityClaimRepository,
            QualityClaimShareFinder qualityClaimShareFinder,
            SupplierLotQueries supplierLotQueries,
            PartQueries partQueries,
            PartHoldService partHoldService,
            EventPublisher eventPublisher) {
        this.unitOfWork = unitOfWork;
        this.namedGoodsFinder = namedGoodsFinder;
        this.qualityNoticeRepository = qualityNoticeRepository;
        this.complaintRepository = complaintRepository;
        this.qualityClaimRepository = qualityClaimRepository;
        this.qualityClaimShareFinder = qualityClaimShareFinder;
        this.supplierLotQueries = supplierLotQueries;
        this.partQueries = partQueries;
        this.partHoldService = partHoldService;
        this.eventPublisher = eventPublisher;
    }

    /** The suppliers' lots of the parts in the notice's goods that it does not cover yet. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<SupplierLot> listLotsInside(String id) {
        return unitOfWork.readOnly(() -> qualityNoticeRepository
                .find(id)
                .map(notice -> supplierLotQueries.inside(qualityNoticeRepository.pieces(notice)))
                .orElse(List.of()));
    }

    /** @param of names goods as for a new notice */
    public Outcome add(String id, String of) {
        String typed = of.strip();
        OrganisationId self = unitOfWork.user().organisation();
        if (unitOfWork.readOnly(() -> qualityNoticeRepository.find(id)).isEmpty()) {
            return new Unknown();
        } else if (typed.isEmpty() || typed.length() > QualityNoticeService.ABOUT_CHARACTERS_MAX) {
            return new NotDone("quality.unknown");
        }
        return switch (namedGoodsFinder.find(self, typed, Set.of())) {
            case NamedGoodsFinder.Several several -> new NotDone("quality.add.several-lots");
            case NamedGoodsFinder.Nothing nothing -> new NotDone("quality.unknown");
            case NamedGoodsFinder.Found(QualityNoticeGoods goods) -> {
                String title = namedGoodsFinder.title(self, typed, goods);
                yield unitOfWork.inTransaction(() -> qualityNoticeRepository
                        .handled(id)
                        .map(notice -> add(notice, title, goods))
                        .orElseGet(Unknown::new));
            }
        };
    }

    private Outcome add(QualityNotice notice, String title, QualityNoticeGoods goods) {
        ItemSet before = present(notice);
        ItemSet added = goods.pieces().without(before);
        ItemSet all = before.or(added);
        Optional<String> refusal = refusal(notice, goods, added, all);
        if (refusal.isPresent()) {
            return new NotDone(refusal.get());
        }
        qualityNoticeRepository.replaceItems(notice, all);
        notice.widen();
        SignedInUser who = unitOfWork.user();
        complaintRepository.add(
                notice.id(), new QualityNoticeAddition(title, added.count(), who.displayName(), unitOfWork.now()));
        Map<PartyId, QualityClaimShareFinder.Share> shares = qualityClaimShareFinder.find(all);
        qualityClaimRepository.lockAll(notice.id()).stream()
                .filter(QualityClaim::awaitsAnswer)
                .forEach(claim ->
                        Optional.ofNullable(shares.get(claim.getPartyId())).ifPresent(claim::cover));
        eventPublisher.publish(new QualityNoticeChangedEvent(
                unitOfWork.newId(), notice.id(), notice.about(), QualityNoticeChangedEvent.Change.WIDENED));
        return new Done(
                notice.state(),
                notice.isHeld()
                        ? hold(
                                notice,
                                title,
                                new QualityNoticeGoods(
                                        goods.lot(), TraceOrigin.of(added).items()))
                        : List.of());
    }

    /** A notice about a lot also covers the goods that were made in it since. */
    private ItemSet present(QualityNotice notice) {
        ItemSet named = qualityNoticeRepository.pieces(notice);
        return notice.lot().isEmpty()
                ? named
                : named.or(ItemSet.of(partQueries.itemsOf(notice.lot()).stream()
                        .map(row -> ItemNumberRange.of(row.ref(), row.run().span()))
                        .toList()));
    }

    private Optional<String> refusal(QualityNotice notice, QualityNoticeGoods goods, ItemSet added, ItemSet all) {
        if (!notice.isOpen() || !notice.fromParty().isEmpty()) {
            return Optional.of("quality.add.not-open");
        } else if (!qualityNoticeRepository.recall(notice).canBeAsked()) {
            return Optional.of("quality.add.recalled");
        } else if (Stream.of(notice.lot(), goods.lot())
                .anyMatch(lot -> !lot.isEmpty() && !partQueries.flowsOf(lot, 1).isEmpty())) {
            return Optional.of("quality.add.counted");
        } else if (added.isEmpty()) {
            return Optional.of("quality.add.known");
        } else if (all.stretches().size() > QualityNoticeGoods.STRETCHES_MAX) {
            return Optional.of("quality.add.too-many");
        }
        Set<PartyId> makers = qualityClaimShareFinder.find(added).keySet();
        return qualityClaimRepository.lockAll(notice.id()).stream()
                        .anyMatch(claim -> !claim.awaitsAnswer() && makers.contains(claim.getPartyId()))
                ? Optional.of("quality.add.answered")
                : Optional.empty();
    }

    private List<String> hold(QualityNotice notice, String title, QualityNoticeGoods added) {
        SignedInUser who = unitOfWork.user();
        List<String> holds = partHoldService.hold(
                who, QualityNoticeHandlingService.targets(added), QualityNoticeHandlingService.reason(notice));
        qualityNoticeRepository.step(
                notice,
                new QualityNoticeRepository.Deed(QualityNotice.State.HELD, who, unitOfWork.now(), title, holds));
        return holds;
    }
}
