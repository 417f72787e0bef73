package com.jitrace.app.passport.subject;

import com.jitrace.app.goods.adoption.AdoptedBatchQueries;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what an identifier names. Call it outside a transaction. */
@ApplicationScoped
public class PassportSubjectFinder {
    private final Databases databases;
    private final CodeLookup codeLookup;
    private final LotRepository lotRepository;
    private final ReadModelQueries readModelQueries;
    private final ItemCodeAccessService itemCodeAccessService;
    private final AdoptedBatchQueries adoptedBatchQueries;
    private final PassportBrandRepository passportBrandRepository;
    private final PassportSubjectQueries passportSubjectQueries;
    private final ItemHistoryQueries itemHistoryQueries;

    @Inject
    PassportSubjectFinder(
            Databases databases,
            CodeLookup codeLookup,
            LotRepository lotRepository,
            ReadModelQueries readModelQueries,
            ItemCodeAccessService itemCodeAccessService,
            AdoptedBatchQueries adoptedBatchQueries,
            PassportBrandRepository passportBrandRepository,
            PassportSubjectQueries passportSubjectQueries,
            ItemHistoryQueries itemHistoryQueries) {
        this.itemHistoryQueries = itemHistoryQueries;
        this.itemCodeAccessService = itemCodeAccessService;
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.lotRepository = lotRepository;
        this.readModelQueries = readModelQueries;
        this.adoptedBatchQueries = adoptedBatchQueries;
        this.passportBrandRepository = passportBrandRepository;
        this.passportSubjectQueries = passportSubjectQueries;
    }

    /** Among the goods of all brands that have passports. */
    public Optional<PassportSubject> find(ProductIdentifier named) {
        if (named.granularity() == PassportGranularity.ITEM) {
            return item(named).flatMap(this::of);
        }
        return databases.readOnlyControl(() -> passportBrandRepository.brandsOf(named.gtin())).stream()
                .flatMap(brand -> find(new OrganisationId(brand), named).stream())
                .findFirst();
    }

    /** Among one brand's goods. A product counts once the chain has it, which gives a GTIN to one brand only. */
    public Optional<PassportSubject> find(OrganisationId brand, ProductIdentifier named) {
        if (named.granularity() == PassportGranularity.ITEM) {
            return item(named).filter(item -> item.brand().equals(brand)).flatMap(this::of);
        }
        return databases.readOnly(
                brand,
                () -> passportSubjectQueries
                        .model(brand, named.gtin())
                        .flatMap(model -> named.lot().isEmpty() ? Optional.of(model) : lot(model, named.lot())));
    }

    /** The same for a typed or scanned text, which may be an adopted serial. */
    public Optional<PassportSubject> find(OrganisationId brand, String typed) {
        return ProductIdentifier.read(typed)
                .flatMap(named -> find(brand, named))
                .or(() -> Optional.ofNullable(ofSerials(brand, List.of(typed)).get(typed))
                        .flatMap(named -> find(brand, named)));
    }

    /** The items of those texts that are adopted serials. */
    public Map<String, ProductIdentifier> ofSerials(OrganisationId brand, List<String> texts) {
        return databases.readOnly(brand, adoptedBatchQueries::batches).isEmpty()
                ? Map.of()
                : codeLookup.read(brand, texts).entrySet().stream()
                        .filter(one -> !ScannedLabelText.code(one.getKey()).equals(Optional.of(one.getValue())))
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                one -> new ProductIdentifier(
                                        "", "", one.getValue().value())));
    }

    /** Finds a brand's subjects for many identifiers, in few queries; those that name nothing are left out. */
    public Map<ProductIdentifier, PassportSubject> findAll(OrganisationId brand, List<ProductIdentifier> identifiers) {
        Map<String, PassportSubject> byCode = new HashMap<>();
        codeLookup
                .locate(identifiers.stream()
                        .flatMap(named -> Code.read(named.code()).stream())
                        .toList())
                .values()
                .stream()
                .filter(item -> item.brand().equals(brand))
                .collect(Collectors.groupingBy(IssuedItem::ref))
                .values()
                .forEach(items -> databases
                        .readOnly(brand, () -> ofBatch(items))
                        .forEach(subject -> byCode.put(subject.identifier().code(), subject)));
        Map<ProductIdentifier, PassportSubject> found = new HashMap<>();
        identifiers.stream()
                .distinct()
                .forEach(named -> (named.granularity() == PassportGranularity.ITEM
                                ? Optional.ofNullable(byCode.get(named.code()))
                                : find(brand, named))
                        .filter(subject -> named.gtin().isEmpty()
                                || named.gtin().equals(subject.identifier().gtin()))
                        .ifPresent(subject -> found.put(named, subject)));
        return found;
    }

    public Optional<PassportSubject> of(IssuedItem item) {
        return databases.readOnly(item.brand(), () -> ofBatch(List.of(item))).stream()
                .findFirst();
    }

    private List<PassportSubject> ofBatch(List<IssuedItem> items) {
        IssuedItem first = items.getFirst();
        IntSummaryStatistics indexes =
                items.stream().mapToInt(IssuedItem::index).summaryStatistics();
        NavigableMap<Integer, String> lotFrom = new TreeMap<>(Map.of(0, ""));
        for (ItemStateRun run : readModelQueries.runs(first.ref(), indexes.getMin(), indexes.getMax())) {
            lotFrom.put(run.first(), run.state().lot());
            lotFrom.putIfAbsent(run.last() + 1, "");
        }
        Map<String, String> labels = new HashMap<>();
        return passportSubjectQueries.model(first.brand(), first.gtin().value()).stream()
                .flatMap(model -> items.stream().map(item -> {
                    String lot = Objects.requireNonNull(lotFrom.floorEntry(item.index()))
                            .getValue();
                    String label = labels.computeIfAbsent(
                            lot, id -> lotRepository.label(id).orElse(""));
                    return new PassportSubject(
                            item.brand(),
                            model.productName(),
                            new ProductIdentifier(
                                    item.gtin().value(), label, item.code().value()),
                            Stream.of(model.key(), lot, PassportSubject.itemKey(item.ref(), item.index()))
                                    .filter(key -> !key.isEmpty())
                                    .toList());
                }))
                .toList();
    }

    /** The same subject at an earlier time, when an item may have been in another lot. */
    public PassportSubject at(PassportSubject subject, long time) {
        if (subject.granularity() != PassportGranularity.ITEM) {
            return subject;
        }
        String key = subject.key();
        return databases.readOnly(
                subject.brand(),
                () -> itemHistoryQueries
                        .lotAt(PassportSubject.refOf(key), PassportSubject.indexOf(key), time)
                        .map(lot -> subject.inLot(lot, lotRepository.label(lot).orElse("")))
                        .orElse(subject));
    }

    /** The code of an item that has versions of its own. */
    public Optional<String> code(OrganisationId brand, String itemKey) {
        return itemCodeAccessService
                .item(brand, PassportSubject.refOf(itemKey), PassportSubject.indexOf(itemKey))
                .map(item -> item.code().value());
    }

    /** Lets visitors find these subjects by their GTINs. */
    public void announce(List<PassportSubject> subjects) {
        List<List<String>> rows = subjects.stream()
                .map(subject ->
                        List.of(subject.identifier().gtin(), subject.brand().value()))
                .distinct()
                .toList();
        databases.inControlTransaction(() -> {
            passportBrandRepository.insertAll(rows);
            return true;
        });
    }

    private Optional<IssuedItem> item(ProductIdentifier named) {
        return Code.read(named.code())
                .flatMap(codeLookup::locate)
                .filter(item -> named.gtin().isEmpty()
                        || named.gtin().equals(item.gtin().value()));
    }

    private Optional<PassportSubject> lot(PassportSubject model, String label) {
        return lotRepository.labelled(label).stream()
                .filter(lot -> lot.productId().value().equals(model.key()))
                .min(Comparator.comparing(lot -> !lot.label().equals(label)))
                .map(lot -> new PassportSubject(
                        model.brand(),
                        model.productName(),
                        new ProductIdentifier(model.identifier().gtin(), lot.label(), ""),
                        List.of(model.key(), lot.id())));
    }
}
