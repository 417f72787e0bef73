package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.lot.LotNameLookup;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.link.SupplyShipmentRepository;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Resolves a text that names goods. A supplier finds goods that it made or shipped, a manufacturer those that it may see. Other goods give the same
 * answer as goods that do not exist.
 */
@ApplicationScoped
class NamedGoodsFinder {
    sealed interface Search permits Found, Several, Nothing {}

    record Found(QualityNoticeGoods goods) implements Search {}

    /** Several lots have this number. */
    record Several() implements Search {}

    record Nothing() implements Search {}

    private final Databases databases;
    private final TraceService traceService;
    private final ReadModelQueries readModelQueries;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final PartRepository partRepository;
    private final QualityNoticeGoodsQueries qualityNoticeGoodsQueries;
    private final LotNameLookup lotNameLookup;
    private final SupplierLotQueries supplierLotQueries;

    @Inject
    NamedGoodsFinder(
            Databases databases,
            TraceService traceService,
            ReadModelQueries readModelQueries,
            SupplyShipmentRepository supplyShipmentRepository,
            PartRepository partRepository,
            QualityNoticeGoodsQueries qualityNoticeGoodsQueries,
            LotNameLookup lotNameLookup,
            SupplierLotQueries supplierLotQueries) {
        this.supplierLotQueries = supplierLotQueries;
        this.lotNameLookup = lotNameLookup;
        this.databases = databases;
        this.traceService = traceService;
        this.readModelQueries = readModelQueries;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.partRepository = partRepository;
        this.qualityNoticeGoodsQueries = qualityNoticeGoodsQueries;
    }

    /** @param makers the supplier's parties; empty when a manufacturer asks */
    Search find(OrganisationId self, String typed, Set<PartyId> makers) {
        String text = typed.trim();
        Optional<TraceOrigin> origin = traceService.find(text);
        // a supplier has a party for each of its manufacturers, so only its records can tell whether a number is
        // ambiguous
        if (makers.isEmpty()
                && !(origin.isEmpty() ? traceService.choices(text) : traceService.joinedLots(text)).isEmpty()) {
            return new Several();
        }
        return databases.inTransaction(self, () -> {
            List<StoredPartRecord> records = supplyShipmentRepository.withoutStandIns(partRepository.numbered(text));
            boolean lot = origin.filter(found -> !found.lot().isEmpty()).isPresent();
            if (severalLots(records, makers) || lot && !records.isEmpty()) {
                return new Several();
            }
            QualityNoticeGoods named = origin.map(found -> new QualityNoticeGoods(found.lot(), found.items()))
                    .or(() -> records.isEmpty() ? range(text) : Optional.empty())
                    .or(() -> qualityNoticeGoodsQueries.batch(text))
                    .orElseGet(() -> new QualityNoticeGoods(
                            "", records.stream().map(NamedGoodsFinder::items).toList()));
            QualityNoticeGoods goods = named.within(named.items().stream()
                    .flatMap(some -> own(some, makers).stream())
                    .toList());
            boolean known =
                    makers.isEmpty() ? !goods.isNothing() : !goods.items().isEmpty();
            return known ? new Found(goods) : new Nothing();
        });
    }

    /** What people read for goods that were found by this text. A lot that was chosen from a list arrives as its id or reference. */
    String title(OrganisationId self, String typed, QualityNoticeGoods goods) {
        Optional<String> name = typed.startsWith("lot:")
                ? databases.readOnly(self, () -> supplierLotQueries.of(goods.pieces())).stream()
                        .findFirst()
                        .map(SupplierLot::title)
                : typed.equals(goods.lot()) ? lotNameLookup.find(self, typed) : Optional.empty();
        return name.map(whole ->
                        whole.substring(0, Math.min(whole.length(), QualityNoticeService.ABOUT_CHARACTERS_MAX)))
                .orElse(typed);
    }

    /**
     * Whether a number is ambiguous. For a manufacturer it must belong to one part number of one maker. A supplier searches its own records, where
     * it has a party for each of its manufacturers, so one part number for each party is unambiguous.
     */
    static boolean severalLots(List<StoredPartRecord> records, Set<PartyId> makers) {
        Set<String> lots = new HashSet<>();
        Set<PartyId> authors = new HashSet<>();
        for (StoredPartRecord some : records) {
            authors.add(some.authorParty());
            lots.add(some.authorParty() + " " + some.productId());
        }
        return makers.isEmpty() ? lots.size() > 1 : lots.size() > authors.size();
    }

    private static ItemNumberRange items(StoredPartRecord of) {
        return new ItemNumberRange(of.ref(), of.first(), of.last());
    }

    private static Optional<QualityNoticeGoods> range(String text) {
        return ItemNumberRange.read(text).map(items -> stretch(items.ref(), items.first(), items.last()));
    }

    static QualityNoticeGoods stretch(BatchRef ref, int first, int last) {
        return new QualityNoticeGoods("", List.of(new ItemNumberRange(ref, first, last)));
    }

    private List<ItemNumberRange> own(ItemNumberRange some, Set<PartyId> makers) {
        IndexSpan span = some.span();
        List<IndexSpan> own = makers.isEmpty()
                ? readModelQueries.runs(some.ref(), span.first(), span.last()).stream()
                        .filter(run -> !run.state().status().isEmpty())
                        .map(ItemStateRun::span)
                        .toList()
                : readModelQueries.handled(
                        some.ref(), span, makers.stream().map(PartyId::value).collect(Collectors.toSet()));
        return own.stream().map(known -> ItemNumberRange.of(some.ref(), known)).toList();
    }
}
