package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.link.SupplyShipmentRepository;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredRecord;
import com.jitrace.app.supply.trace.Origin;
import com.jitrace.app.supply.trace.TracingParts;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.text.ItemNumbers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves a text that names goods. A supplier finds goods that it made or shipped, a manufacturer those that it may see. Other goods give the same
 * answer as goods that do not exist.
 */
@ApplicationScoped
class NamedGoodsFinder {
    sealed interface Search permits Found, Several, Nothing {}

    record Found(Goods goods) implements Search {}

    /** Several lots have this number. */
    record Several() implements Search {}

    record Nothing() implements Search {}

    private final Databases databases;
    private final TracingParts tracing;
    private final ReadModelQueries readModelQueries;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final PartRepository partRepository;
    private final QualityQueries qualityQueries;

    @Inject
    NamedGoodsFinder(
            Databases databases,
            TracingParts tracing,
            ReadModelQueries readModelQueries,
            SupplyShipmentRepository supplyShipmentRepository,
            PartRepository partRepository,
            QualityQueries qualityQueries) {
        this.databases = databases;
        this.tracing = tracing;
        this.readModelQueries = readModelQueries;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.partRepository = partRepository;
        this.qualityQueries = qualityQueries;
    }

    /** @param makers the supplier's parties; empty when a manufacturer asks */
    Search find(OrganisationId self, String typed, Set<String> makers) {
        String text = typed.trim();
        Optional<Origin> origin = tracing.find(text);
        return databases.inTransaction(self, () -> {
            List<StoredRecord> records = supplyShipmentRepository.withoutStandIns(partRepository.numbered(text));
            boolean lot = origin.filter(found -> !found.lot().isEmpty()).isPresent();
            if (severalLots(records, makers) || lot && !records.isEmpty()) {
                return new Several();
            }
            Goods named = origin.map(found -> new Goods(found.lot(), found.items()))
                    .or(() -> records.isEmpty() ? range(text) : Optional.empty())
                    .or(() -> qualityQueries.batch(text))
                    .orElseGet(() -> new Goods(
                            "", records.stream().map(NamedGoodsFinder::items).toList()));
            Goods goods = named.within(named.items().stream()
                    .flatMap(some -> own(some, makers).stream())
                    .toList());
            boolean known =
                    makers.isEmpty() ? !goods.isNothing() : !goods.items().isEmpty();
            return known ? new Found(goods) : new Nothing();
        });
    }

    /**
     * Whether a number is ambiguous. For a manufacturer it must belong to one part number of one maker. A supplier searches its own records, where
     * it has a party for each of its manufacturers, so one part number for each party is unambiguous.
     */
    static boolean severalLots(List<StoredRecord> records, Set<String> makers) {
        Set<String> lots = new HashSet<>();
        Set<String> authors = new HashSet<>();
        for (StoredRecord some : records) {
            authors.add(some.authorParty());
            lots.add(some.authorParty() + " " + some.productId());
        }
        return makers.isEmpty() ? lots.size() > 1 : lots.size() > authors.size();
    }

    private static Origin.Stretch items(StoredRecord of) {
        return new Origin.Stretch(of.ref(), new Run.Span(of.first(), of.last()));
    }

    private static Optional<Goods> range(String text) {
        return ItemNumbers.read(text).map(items -> stretch(items.ref(), items.first(), items.last()));
    }

    static Goods stretch(String ref, int first, int last) {
        return new Goods("", List.of(new Origin.Stretch(ref, new Run.Span(first, last))));
    }

    private List<Origin.Stretch> own(Origin.Stretch some, Set<String> makers) {
        Run.Span span = some.span();
        List<Run.Span> own = makers.isEmpty()
                ? readModelQueries.runs(some.ref(), span.first(), span.last()).stream()
                        .filter(run -> !run.state().status().isEmpty())
                        .map(Run::span)
                        .toList()
                : readModelQueries.handled(some.ref(), span, makers);
        return own.stream().map(known -> new Origin.Stretch(some.ref(), known)).toList();
    }
}
