package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.StandardWords;
import com.jitrace.app.supply.receiving.HoldingParts;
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
class ReceivingWarnings {
    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final ReadModelQueries readModelQueries;
    private final HoldingParts holding;
    private final Events events;
    private final ProductRepository productRepository;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    ReceivingWarnings(
            UnitOfWork unitOfWork,
            Organisations organisations,
            ReadModelQueries readModelQueries,
            HoldingParts holding,
            Events events,
            ProductRepository productRepository,
            QualityNoticeRepository qualityNoticeRepository) {
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.readModelQueries = readModelQueries;
        this.holding = holding;
        this.events = events;
        this.productRepository = productRepository;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    /** @param warnings all that stand about the maker's goods from this supplier, with the manufacturer's own items */
    void replace(OrganisationId maker, Party supplier, List<Warning> warnings) {
        String source = Secrets.sha256(maker.value() + supplier.id());
        String supplierName =
                organisations.find(supplier.organisation()).orElseThrow().name();
        Map<String, Warning> byCause =
                warnings.stream().collect(Collectors.toMap(one -> Secrets.sha256(source + one.cause()), one -> one));
        Pieces warned = Warning.itemsOf(warnings);
        unitOfWork.inDatabaseOf(supplier.tenant(), () -> {
            Map<String, Pieces> known = new HashMap<>();
            for (QualityNotice notice : qualityNoticeRepository.passedOnBy(source)) {
                known.merge(
                        notice.cause(),
                        update(notice, Optional.ofNullable(byCause.get(notice.cause())), warned),
                        Pieces::or);
            }
            // further items get a notice of their own, because the first may be closed by now
            byCause.forEach((cause, warning) -> {
                Pieces further = warning.items().without(known.getOrDefault(cause, Pieces.NONE));
                if (!further.isEmpty()) {
                    QualityNotice notice = new QualityNotice(
                            unitOfWork.newId(), partNames(further), "", warning.fault(), "", unitOfWork.now());
                    add(notice.passedOn(supplier.id(), source, cause), further);
                    events.publish(new NoticeReceived(
                            notice.id(),
                            supplierName,
                            notice.about(),
                            notice.finding().severity()));
                }
            });
            return true;
        });
    }

    private void add(QualityNotice notice, Pieces items) {
        qualityNoticeRepository.insert(notice);
        qualityNoticeRepository.replaceItems(notice, items);
        if (notice.finding().severity() == Severity.CRITICAL) {
            holding.holdFor(notice.id(), items, StandardWords.CRITICAL_FAULT.stored());
            notice.held(unitOfWork.now());
        }
    }

    /** Returns the items for which the notice still stands. */
    private Pieces update(QualityNotice notice, Optional<Warning> warning, Pieces warned) {
        Pieces before = qualityNoticeRepository.pieces(notice);
        Pieces left = before.and(warning.map(Warning::items).orElse(Pieces.NONE));
        if (left.count() < before.count()) {
            holding.narrow(notice.id(), left, StandardWords.CRITICAL_FAULT.stored());
            if (left.isEmpty()) {
                notice.end(unitOfWork.now());
            } else {
                qualityNoticeRepository.replaceItems(notice, left);
            }
            publish(notice, before.and(warned).isEmpty() ? NoticeChanged.Change.ENDED : NoticeChanged.Change.NARROWED);
        }
        warning.map(Warning::fault)
                .filter(fault -> !left.isEmpty() && !fault.equals(notice.finding()))
                .ifPresent(fault -> {
                    notice.reword(fault);
                    publish(notice, NoticeChanged.Change.REWORDED);
                });
        return left;
    }

    private void publish(QualityNotice notice, NoticeChanged.Change change) {
        events.publish(new NoticeChanged(unitOfWork.newId(), notice.id(), notice.about(), change));
    }

    private String partNames(Pieces items) {
        String names = String.join(
                ", ",
                productRepository.names(items.refs().stream()
                        .flatMap(ref -> readModelQueries.batch(ref).stream())
                        .map(CertifiedBatch::productId)
                        .distinct()
                        .toList()));
        return names.substring(0, Math.min(names.length(), GivingNotices.ABOUT_CHARACTERS_MAX));
    }
}
