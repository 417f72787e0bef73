package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.trace.LotChoice;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Recalls everything of this brand that contains a faulty part, lot or batch of codes, and the parts themselves. One administrator requests it,
 * another one decides, as for every recall. An entry can name a limited number of items, so there may be several requests.
 */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class AssemblyRecallService {
    /** Most requests for one fault. */
    public static final int REQUESTS_MAX = 20;

    public sealed interface Asking permits Asked, NotAsked {}

    /** The requests wait for another administrator, who decides on each. */
    public record Asked(List<String> approvalIds, long items) implements Asking {}

    /**
     * No request was made.
     *
     * @param code key of the text that says why
     */
    public record NotAsked(String code) implements Asking {}

    private final TraceService traceService;
    private final RecallService recallService;

    @Inject
    AssemblyRecallService(TraceService traceService, RecallService recallService) {
        this.traceService = traceService;
        this.recallService = recallService;
    }

    /** The reason for a recall, such as a quality notice, with its own writes in the same transaction. */
    public interface Occasion {
        /** Called first; returns the key of a text when the recall must not be requested. */
        Optional<String> refuse();

        /** Called after the requests were written. */
        void asked(List<String> approvals);
    }

    /** For a recall without a stored reason. */
    private static final Occasion NONE = new Occasion() {
        @Override
        public Optional<String> refuse() {
            return Optional.empty();
        }

        @Override
        public void asked(List<String> approvals) {
            // there is nothing to write
        }
    };

    /** Requests the recall of everything that contains these goods now. */
    public Asking ask(String of, RecallNotice notice) {
        return traceService
                .find(of)
                .map(origin -> ask(origin, traceService.findLots(of), notice, NONE))
                .orElseGet(() -> new NotAsked("recall.unknown-goods"));
    }

    /** The lots among which to choose, if a request was refused because its number fits several. */
    public List<LotChoice> choices(String of) {
        return traceService.choices(of);
    }

    /** The same for goods that were already found. All requests and the occasion's writes are one transaction. */
    public Asking ask(TraceOrigin of, RecallNotice notice, Occasion occasion) {
        List<TraceOrigin> lotNow = of.lot().isEmpty() ? List.of() : traceService.findLots(of.lot());
        return ask(lotNow.isEmpty() ? of : lotNow.getFirst(), lotNow, notice, occasion);
    }

    /** @param lots that the goods consist of. If nothing contains their items, they are recalled as lots, which covers their later goods too. */
    private Asking ask(TraceOrigin of, List<TraceOrigin> lots, RecallNotice notice, Occasion occasion) {
        List<ItemNumberRange> affected = traceService.findAffected(of);
        if (affected.isEmpty()) {
            return new NotAsked("recall.unknown-goods");
        }
        boolean wholeLots = !lots.isEmpty()
                && lots.stream().noneMatch(lot -> lot.lot().isEmpty())
                && Set.copyOf(affected).equals(Set.copyOf(of.items()));
        List<RecallScope> scopes = wholeLots
                ? lots.stream()
                        .<RecallScope>map(lot -> new RecallScope.OfLot(lot.lot()))
                        .toList()
                : scopes(affected);
        if (scopes.size() > REQUESTS_MAX) {
            return new NotAsked("recall.too-much");
        }
        RecallService.Together asking = recallService.askTogether(scopes, notice, occasion);
        if (asking instanceof RecallService.NotAsked not) {
            return new NotAsked(not.code());
        }
        return new Asked(
                ((RecallService.AskedTogether) asking).approvalIds(),
                affected.stream().mapToLong(ItemNumberRange::count).sum());
    }

    /** Divides the items into scopes that one entry can name. */
    static List<RecallScope> scopes(List<ItemNumberRange> affected) {
        List<RecallScope> scopes = new ArrayList<>();
        Map<BatchRef, List<IndexRanges.Range>> open = new TreeMap<>();
        int ranges = 0;
        int items = 0;
        for (ItemNumberRange stretch : affected) {
            for (int first = stretch.first(); first <= stretch.last(); ) {
                if (ranges == ChainLimits.ENTRY_RANGES_MAX || items == ChainLimits.ENTRY_ITEMS_MAX) {
                    scopes.add(scope(open));
                    open = new TreeMap<>();
                    ranges = 0;
                    items = 0;
                }
                int last = (int) Math.min(stretch.last(), (long) first + ChainLimits.ENTRY_ITEMS_MAX - items - 1);
                open.computeIfAbsent(stretch.ref(), ref -> new ArrayList<>()).add(new IndexRanges.Range(first, last));
                ranges++;
                items += last - first + 1;
                first = last + 1;
            }
        }
        if (!open.isEmpty()) {
            scopes.add(scope(open));
        }
        return scopes;
    }

    private static RecallScope scope(Map<BatchRef, List<IndexRanges.Range>> open) {
        return new RecallScope.OfItems(open.entrySet().stream()
                .map(e -> new BatchItems(e.getKey().value(), new IndexRanges(e.getValue())))
                .toList());
    }
}
