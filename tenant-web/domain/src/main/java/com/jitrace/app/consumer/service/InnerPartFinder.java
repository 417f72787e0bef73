package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.hold.ItemsWithBlockedPartsFinder;
import com.jitrace.app.supply.link.StandInOriginService;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds parts inside an item's bought parts. Only the records of their makers have those. Call it outside transactions. */
@ApplicationScoped
class InnerPartFinder {
    private static final int PARTS_MAX = 500;

    /**
     * An item by what its label says, whichever brand has it under that label.
     *
     * @param item as some brand knows it
     */
    record LabelledPart(IssuedItem item, String gtin, String label, boolean isGuessable) {
        String hash() {
            return SecretTokens.sha256(gtin + " " + label);
        }

        String shortLabel() {
            return isGuessable ? label : PartSource.shortened(label);
        }
    }

    /** @param maker the brand in whose records the part is inside the bought one */
    record InnerPart(ItemReference bought, OrganisationId maker, LabelledPart part) {}

    private record Original(ItemReference bought, IssuedBatch batch, int index) {}

    private final Databases databases;
    private final CodeLookup codeLookup;
    private final StandInOriginService standInOriginService;
    private final ReplacementPartRepository replacementPartRepository;
    private final ReadModelQueries readModelQueries;
    private final ItemsWithBlockedPartsFinder.Factory blockedContentsFactory;
    private final PartQueries partQueries;

    @Inject
    InnerPartFinder(
            Databases databases,
            CodeLookup codeLookup,
            StandInOriginService standInOriginService,
            ReplacementPartRepository replacementPartRepository,
            ReadModelQueries readModelQueries,
            ItemsWithBlockedPartsFinder.Factory blockedContentsFactory,
            PartQueries partQueries) {
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.standInOriginService = standInOriginService;
        this.replacementPartRepository = replacementPartRepository;
        this.readModelQueries = readModelQueries;
        this.blockedContentsFactory = blockedContentsFactory;
        this.partQueries = partQueries;
    }

    /** Empty unless the scanned part is inside a bought part of the item now: by its maker's record, or by an earlier swap. */
    Optional<InnerPart> find(OwnableItem item, String scanned) {
        List<ReplacementPartRepository.ServicePart> swaps =
                databases.readOnly(item.issued().brand(), () -> replacementPartRepository.ofItem(item.id()));
        Map<OrganisationId, Optional<LabelledPart>> byBrand = new HashMap<>();
        return originals(item.issued()).stream()
                .flatMap(original -> byBrand
                        .computeIfAbsent(original.batch().brand(), brand -> read(brand, scanned))
                        .filter(part -> isInside(original, part, swaps))
                        .map(part -> new InnerPart(
                                original.bought(), original.batch().brand(), part))
                        .stream())
                .findFirst();
    }

    /**
     * A part that is in the item itself now, as the item's brand reads its label. A workshop never held that part, so it cannot look up a guessable
     * serial; this finds no other item by one.
     */
    Optional<IssuedItem> findBuiltIn(IssuedItem item, String scanned) {
        return read(item.brand(), scanned)
                .map(LabelledPart::item)
                .filter(part -> part.brand().equals(item.brand())
                        && !databases
                                .readOnly(
                                        item.brand(),
                                        () -> partQueries.inside(
                                                part.ref(),
                                                new IndexSpan(part.index(), part.index()),
                                                item.ref(),
                                                item.index()))
                                .isEmpty());
    }

    private boolean isInside(Original original, LabelledPart part, List<ReplacementPartRepository.ServicePart> swaps) {
        IssuedItem item = part.item();
        return swaps.reversed().stream()
                .filter(swap -> swap.boughtItem().equals(original.bought().toString())
                        && List.of(swap.oldLabel(), swap.newLabel()).contains(part.hash()))
                .findFirst()
                .map(newest -> newest.newLabel().equals(part.hash()))
                .orElseGet(() -> !databases
                        .readOnly(
                                original.batch().brand(),
                                () -> partQueries.inside(
                                        item.ref(),
                                        new IndexSpan(item.index(), item.index()),
                                        original.batch().ref(),
                                        original.index()))
                        .isEmpty());
    }

    private List<Original> originals(IssuedItem item) {
        return databases
                .readOnly(
                        item.brand(),
                        () -> partQueries.codedContents(item.ref(), new IndexSpan(item.index(), item.index())))
                .stream()
                .flatMap(some -> IntStream.rangeClosed(some.first(), some.last())
                        .mapToObj(index -> new ItemReference(some.ref().value(), index)))
                .limit(PARTS_MAX)
                .flatMap(part -> {
                    BitSet one = new BitSet();
                    one.set(part.index());
                    return standInOriginService.originalsOf(new BatchRef(part.batch()), one).stream()
                            .map(found -> new Original(
                                    part, found.batch(), found.items().nextSetBit(0)));
                })
                .toList();
    }

    /** What a scan names for a brand. */
    Optional<LabelledPart> read(OrganisationId brand, String scanned) {
        return codeLookup.read(brand, scanned).flatMap(codeLookup::locate).map(this::labelled);
    }

    LabelledPart labelled(IssuedItem item) {
        Optional<PrintedSerial> serial = databases.readOnly(item.brand(), () -> codeLookup.serial(item));
        return new LabelledPart(
                item,
                serial.map(PrintedSerial::gtin)
                        .filter(gtin -> !gtin.isEmpty())
                        .orElse(item.gtin().value()),
                serial.map(PrintedSerial::legible).orElse(item.code().value()),
                codeLookup.isGuessable(item.ref()));
    }

    /** False if its brand has not released it, has built it in, or has ended, held or recalled it. */
    boolean isUsable(IssuedItem spare) {
        return databases.readOnly(
                spare.brand(),
                () -> Set.of(ItemState.RELEASED, ItemState.SOLD)
                                .contains(readModelQueries
                                        .state(spare.ref(), spare.index())
                                        .status())
                        && !blockedContentsFactory
                                .create(readModelQueries)
                                .own(spare.ref(), new IndexSpan(spare.index(), spare.index()))
                                .has(spare.index()));
    }
}
