package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.movement.rule.UnfinishedGoods;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.hold.ItemsWithBlockedPartsFinder;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.InstalledPartQueries;
import com.jitrace.app.sync.readmodel.InstalledPartQueries.ProductInside;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds items whose assembly has begun and that are not complete, not checked, or contain blocked parts. An item is complete by the bill that was
 * in force at its last assembly, or by a later one, so a new bill stops no finished goods.
 */
@ApplicationScoped
public class UnfinishedAssemblyFinder implements UnfinishedGoods {
    /** @param until when the next version replaced it, in milliseconds since 1970 */
    private record BillVersion(BillOfMaterialView bill, long until) {}

    private final ReadModelQueries readModelQueries;
    private final Clock clock;
    private final AssemblyStepRepository assemblyStepRepository;
    private final BillOfMaterialRepository billOfMaterialRepository;
    private final ItemsWithBlockedPartsFinder.Factory blockedContentsFactory;
    private final InstalledPartQueries installedPartQueries;

    @Inject
    UnfinishedAssemblyFinder(
            ReadModelQueries readModelQueries,
            Clock clock,
            AssemblyStepRepository assemblyStepRepository,
            BillOfMaterialRepository billOfMaterialRepository,
            ItemsWithBlockedPartsFinder.Factory blockedContentsFactory,
            InstalledPartQueries installedPartQueries) {
        this.readModelQueries = readModelQueries;
        this.clock = clock;
        this.assemblyStepRepository = assemblyStepRepository;
        this.billOfMaterialRepository = billOfMaterialRepository;
        this.blockedContentsFactory = blockedContentsFactory;
        this.installedPartQueries = installedPartQueries;
    }

    @Override
    public Map<Integer, MovementRefusalReason> among(AuthorisableAct act, BatchRef ref, IndexSpan items) {
        ProductId product =
                readModelQueries.batch(ref).map(CertifiedBatch::productId).orElse(ProductId.NONE);
        List<BillVersion> bills = versions(product);
        if (bills.isEmpty()) {
            return Map.of();
        }
        Map<Integer, MovementRefusalReason> found = ofMadeItems(ref, items);
        List<Integer> incomplete = incomplete(bills, ref, items);
        if (!incomplete.isEmpty() && act == AuthorisableAct.SHIP && isBuiltByPartners(product)) {
            incomplete.forEach(index -> found.remove(index, MovementRefusalReason.UNCHECKED));
        } else {
            incomplete.forEach(index -> found.put(index, MovementRefusalReason.INCOMPLETE));
        }
        return found;
    }

    private List<Integer> incomplete(List<BillVersion> bills, BatchRef ref, IndexSpan items) {
        return installedPartQueries.productsInside(ref, items).stream()
                .collect(Collectors.groupingBy(ProductInside::item))
                .entrySet()
                .stream()
                .filter(item -> bills.stream().noneMatch(bill -> fills(item.getValue(), bill)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean fills(List<ProductInside> inside, BillVersion version) {
        Map<ProductId, Long> pieces =
                inside.stream().collect(Collectors.toMap(ProductInside::product, ProductInside::pieces, Long::sum));
        return inside.stream().allMatch(some -> some.lastBuiltInAt() < version.until())
                && version.bill().lines().stream()
                        .allMatch(line -> line.tracing() == TracingMode.NONE
                                || pieces.getOrDefault(line.part(), 0L) >= line.least());
    }

    private Map<Integer, MovementRefusalReason> ofMadeItems(BatchRef ref, IndexSpan items) {
        List<AssemblyStepRepository.Made> made = assemblyStepRepository.madeItems(ref, items.first(), items.last());
        BitSet blocked = made.isEmpty()
                ? new BitSet()
                : blockedContentsFactory.create(readModelQueries).among(ref, items);
        Map<Integer, MovementRefusalReason> found = new TreeMap<>();
        for (AssemblyStepRepository.Made one : made) {
            if (blocked.get(one.item())) {
                found.put(one.item(), MovementRefusalReason.BLOCKED_PARTS);
            } else if (!one.checked()) {
                found.put(one.item(), MovementRefusalReason.UNCHECKED);
            }
        }
        return found;
    }

    /** Unfinished items may go to a partner that finishes them. */
    private boolean isBuiltByPartners(ProductId product) {
        return readModelQueries.authorisationsForOwnGoods().stream()
                .anyMatch(auth -> auth.allows("assemble", clock.millis()) && auth.covers(product));
    }

    private List<BillVersion> versions(ProductId product) {

        List<BillVersion> all = new ArrayList<>();
        long until = Long.MAX_VALUE;
        for (BillOfMaterial row : billOfMaterialRepository.versions(product)) {
            all.add(new BillVersion(billOfMaterialRepository.bill(row), until));
            until = row.createdAt();
        }
        return all;
    }
}
