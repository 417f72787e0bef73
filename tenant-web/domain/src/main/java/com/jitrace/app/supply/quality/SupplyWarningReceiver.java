package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Keeps a manufacturer's quality notices in step with one maker's warnings. The goods of a critical one are held at once. */
@ApplicationScoped
class SupplyWarningReceiver {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final PartHoldService partHoldService;
    private final EventPublisher eventPublisher;
    private final ProductRepository productRepository;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    SupplyWarningReceiver(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            PartHoldService partHoldService,
            EventPublisher eventPublisher,
            ProductRepository productRepository,
            QualityNoticeRepository qualityNoticeRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.partHoldService = partHoldService;
        this.eventPublisher = eventPublisher;
        this.productRepository = productRepository;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    /** @param warnings all that stand about the maker's goods from this supplier, with the manufacturer's own items */
    void replace(OrganisationId maker, Party supplier, List<SuppliedGoodsWarning> warnings) {
        String source = SecretTokens.sha256(maker.value() + supplier.id());
        String supplierName = organisationDirectory
                .find(supplier.organisation())
                .orElseThrow()
                .name();
        Map<String, SuppliedGoodsWarning> byCause = warnings.stream()
                .collect(Collectors.toMap(one -> SecretTokens.sha256(source + one.cause()), one -> one));
        ItemSet warned = SuppliedGoodsWarning.itemsOf(warnings);
        databases.inTransaction(supplier.tenant(), () -> {
            Map<String, ItemSet> known = new HashMap<>();
            for (QualityNotice notice : qualityNoticeRepository.passedOnBy(source)) {
                known.merge(
                        notice.cause(),
                        update(notice, Optional.ofNullable(byCause.get(notice.cause())), warned),
                        ItemSet::or);
            }
            // further items get a notice of their own, because the first may be closed by now
            byCause.forEach((cause, warning) -> {
                ItemSet further = warning.items().without(known.getOrDefault(cause, ItemSet.NONE));
                if (!further.isEmpty()) {
                    QualityNotice notice = new QualityNotice(
                            unitOfWork.newId(), partNames(further), "", warning.fault(), "", unitOfWork.now());
                    add(notice.passedOn(supplier.id(), source, cause), further);
                    eventPublisher.publish(new QualityNoticeReceivedEvent(
                            notice.id(),
                            supplierName,
                            notice.about(),
                            notice.finding().severity()));
                }
            });
            return true;
        });
    }

    private void add(QualityNotice notice, ItemSet items) {
        qualityNoticeRepository.insert(notice);
        qualityNoticeRepository.replaceItems(notice, items);
        if (notice.finding().severity() == FaultSeverity.CRITICAL) {
            partHoldService.holdFor(notice.id(), items, StandardHoldReasons.CRITICAL_FAULT.stored());
            notice.held(unitOfWork.now());
        }
    }

    /** Returns the items for which the notice still stands. */
    private ItemSet update(QualityNotice notice, Optional<SuppliedGoodsWarning> warning, ItemSet warned) {
        ItemSet before = qualityNoticeRepository.pieces(notice);
        ItemSet left = before.and(warning.map(SuppliedGoodsWarning::items).orElse(ItemSet.NONE));
        if (left.count() < before.count()) {
            partHoldService.narrow(notice.id(), left, StandardHoldReasons.CRITICAL_FAULT.stored());
            if (left.isEmpty()) {
                notice.end(unitOfWork.now());
            } else {
                qualityNoticeRepository.replaceItems(notice, left);
            }
            publish(
                    notice,
                    before.and(warned).isEmpty()
                            ? QualityNoticeChangedEvent.Change.ENDED
                            : QualityNoticeChangedEvent.Change.NARROWED);
        }
        warning.map(SuppliedGoodsWarning::fault)
                .filter(fault -> !left.isEmpty() && !fault.equals(notice.finding()))
                .ifPresent(fault -> {
                    notice.reword(fault);
                    publish(notice, QualityNoticeChangedEvent.Change.REWORDED);
                });
        return left;
    }

    private void publish(QualityNotice notice, QualityNoticeChangedEvent.Change change) {
        eventPublisher.publish(new QualityNoticeChangedEvent(unitOfWork.newId(), notice.id(), notice.about(), change));
    }

    private String partNames(ItemSet items) {
        String names = String.join(
                ", ",
                productRepository.names(items.refs().stream()
                        .flatMap(ref -> readModelQueries.batch(ref).stream())
                        .map(CertifiedBatch::productId)
                        .distinct()
                        .toList()));
        return names.substring(0, Math.min(names.length(), QualityNoticeService.ABOUT_CHARACTERS_MAX));
    }
}
