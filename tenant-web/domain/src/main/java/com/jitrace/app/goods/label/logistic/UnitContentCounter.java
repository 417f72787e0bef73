package com.jitrace.app.goods.label.logistic;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.label.PrintedLot;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the items of units by product and lot, which only their brand's database knows. Call it outside transactions. */
@ApplicationScoped
class UnitContentCounter {
    private static final int RANGES_NAMED_MAX = 24;

    private final Databases databases;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final ProductRepository productRepository;
    private final CodeBatchRepository codeBatchRepository;
    private final LotRepository lotRepository;

    @Inject
    UnitContentCounter(
            Databases databases,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            ProductRepository productRepository,
            CodeBatchRepository codeBatchRepository,
            LotRepository lotRepository) {
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.readModelQueries = readModelQueries;
        this.productRepository = productRepository;
        this.codeBatchRepository = codeBatchRepository;
        this.lotRepository = lotRepository;
    }

    /** @param pieces at least one; all goods in a unit are of one brand */
    LogisticUnit describe(String number, ItemSet pieces) {
        List<ItemNumberRange> stretches = pieces.stretches();
        OrganisationId brand =
                codeLookup.findBatch(stretches.getFirst().ref()).orElseThrow().brand();
        return new LogisticUnit(number, databases.readOnly(brand, () -> contents(stretches)), names(stretches));
    }

    private List<LogisticUnit.Content> contents(List<ItemNumberRange> stretches) {
        List<LogisticUnit.Content> contents = new ArrayList<>();
        for (ItemNumberRange stretch : stretches) {
            CodeBatch batch = codeBatchRepository.find(stretch.ref()).orElseThrow();
            String product =
                    productRepository.find(batch.productId()).orElseThrow().name();
            IndexSpan span = stretch.span();
            for (ItemStateRun run : ItemStateRun.within(
                    readModelQueries.runs(batch.ref(), span.first(), span.last()), span.first(), span.last())) {
                PrintedLot lot = Optional.of(run.state().lot())
                        .filter(id -> !id.isEmpty())
                        .flatMap(lotRepository::findProductionLot)
                        .map(PrintedLot::of)
                        .orElse(PrintedLot.NONE);
                contents.add(new LogisticUnit.Content(batch.gtin().value(), product, lot, run.count()));
            }
        }
        return summed(contents.stream());
    }

    /** One for each product and lot. */
    static List<LogisticUnit.Content> summed(Stream<LogisticUnit.Content> contents) {
        return List.copyOf(contents.collect(Collectors.toMap(
                        one -> Map.entry(one.gtin(), one.lot()),
                        one -> one,
                        (one, other) -> new LogisticUnit.Content(
                                one.gtin(), one.product(), one.lot(), one.count() + other.count()),
                        LinkedHashMap::new))
                .values());
    }

    private static String names(List<ItemNumberRange> stretches) {
        return stretches.stream()
                .limit(RANGES_NAMED_MAX)
                .map(one -> one.ref() + " " + (one.first() + 1) + (one.count() > 1 ? "-" + (one.last() + 1) : ""))
                .collect(Collectors.joining(", ", "", stretches.size() > RANGES_NAMED_MAX ? " …" : ""));
    }
}
