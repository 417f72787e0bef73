package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.movement.rule.UnfinishedGoods;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.supply.hold.BlockedContents;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds items whose assembly has begun and that are not complete, not checked, or contain blocked parts. An item is complete by the bill that was
 * in force at its last assembly, or by a later one, so a new bill stops no finished goods.
 */
@ApplicationScoped
public class UnfinishedItems implements UnfinishedGoods {

    private final ReadModelQueries readModelQueries;
    private final Clock clock;
    private final AssemblyQueries assemblyQueries;
    private final BenchStepRepository benchStepRepository;
    private final BillOfMaterialRepository billOfMaterialRepository;
    private final BlockedContents.Factory blockedContentsFactory;

    @Inject
    UnfinishedItems(
            ReadModelQueries readModelQueries,
            Clock clock,
            AssemblyQueries assemblyQueries,
            BenchStepRepository benchStepRepository,
            BillOfMaterialRepository billOfMaterialRepository,
            BlockedContents.Factory blockedContentsFactory) {
        this.readModelQueries = readModelQueries;
        this.clock = clock;
        this.assemblyQueries = assemblyQueries;
        this.benchStepRepository = benchStepRepository;
        this.billOfMaterialRepository = billOfMaterialRepository;
        this.blockedContentsFactory = blockedContentsFactory;
    }

    @Override
    public Map<Integer, BlockReason> among(Act act, String ref, Run.Span items) {
        String product =
                readModelQueries.batch(ref).map(CertifiedBatch::productId).orElse("");
        List<AssemblyQueries.Version> bills = versions(product);
        if (bills.isEmpty()) {
            return Map.of();
        }
        Map<Integer, BlockReason> found = ofMadeItems(ref, items);
        List<Integer> incomplete = assemblyQueries.incomplete(bills, ref, items);
        if (!incomplete.isEmpty() && act == Act.SHIP && isBuiltByPartners(product)) {
            incomplete.forEach(index -> found.remove(index, BlockReason.UNCHECKED));
        } else {
            incomplete.forEach(index -> found.put(index, BlockReason.INCOMPLETE));
        }
        return found;
    }

    private Map<Integer, BlockReason> ofMadeItems(String ref, Run.Span items) {
        List<BenchStepRepository.Made> made = benchStepRepository.madeItems(ref, items.first(), items.last());
        BitSet blocked = made.isEmpty()
                ? new BitSet()
                : blockedContentsFactory.create(readModelQueries).among(ref, items);
        Map<Integer, BlockReason> found = new TreeMap<>();
        for (BenchStepRepository.Made one : made) {
            if (blocked.get(one.item())) {
                found.put(one.item(), BlockReason.BLOCKED_PARTS);
            } else if (!one.checked()) {
                found.put(one.item(), BlockReason.UNCHECKED);
            }
        }
        return found;
    }

    /** Unfinished items may go to a partner that finishes them. */
    private boolean isBuiltByPartners(String product) {
        return readModelQueries.authorisationsForOwnGoods().stream()
                .anyMatch(auth -> auth.allows("assemble", clock.millis()) && auth.covers(product));
    }

    private List<AssemblyQueries.Version> versions(String product) {

        List<AssemblyQueries.Version> all = new ArrayList<>();
        long until = Long.MAX_VALUE;
        for (BillOfMaterial row : billOfMaterialRepository.versions(product)) {
            all.add(new AssemblyQueries.Version(billOfMaterialRepository.bill(row), until));
            until = row.createdAt();
        }
        return all;
    }
}
