package com.jitrace.app.goods.recording;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.DayParser;
import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CommissionStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.DisassembleStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes what is built in, taken out, counted or scrapped. Its callers check permissions, bills of material and the rules for movements. */
@ApplicationScoped
public class AssemblyRecorder {

    /**
     * So much of a lot, which is named by its id or, for an own lot, by its label.
     *
     * @param typed what a person wrote, if that is no whole number; the quantity is then 0
     */
    public record Amount(String lot, long quantity, String typed) {
        public Amount(String lot, long quantity) {
            this(lot, quantity, "");
        }

        /** As many pieces of a supplier's lot or box as the bill of material still needs. */
        public static Amount asNeeded(String lot) {
            return new Amount(lot, 0, "");
        }

        public boolean isAsNeeded() {
            return quantity == 0 && typed.isEmpty();
        }

        public static Amount of(String lot, String typed) {
            return typed.strip().matches("[1-9][0-9]{0,6}")
                    ? new Amount(lot, Long.parseLong(typed.strip()))
                    : new Amount(lot, 0, typed);
        }
    }

    /**
     * A number of pieces that come in, go out or are handed over.
     *
     * @param to party id, exactly if they are handed over
     * @param typed an amount as a person wrote it, in place of the quantity; or ""
     * @param expires the last day of an own lot as it was typed, or ""
     */
    public record Flow(
            CountedPartsStatement.Flow way, long quantity, Optional<PartyId> to, String typed, String expires) {
        public Flow(CountedPartsStatement.Flow way, long quantity, Optional<PartyId> to) {
            this(way, quantity, to, "", "");
        }

        /** Empty unless the typed day has one meaning. */
        public Optional<LocalDate> lastDay() {
            return Optional.of(DayParser.meanings(expires))
                    .filter(days -> days.size() == 1)
                    .map(days -> days.getFirst().last());
        }
    }

    /**
     * An assembly or disassembly: the item, and the parts and counted pieces that go into it or come out of it.
     *
     * @param alongside runs in the transaction that records it
     */
    public record Work(
            AssemblyItemAndPartsState.Piece item,
            List<AssemblyItemAndPartsState.Piece> parts,
            List<Amount> counted,
            Runnable alongside) {
        /** The parts with codes, as entries name them. */
        public List<BatchItems> items() {
            Map<BatchRef, TreeSet<Integer>> indices = new TreeMap<>();
            parts.forEach(part ->
                    indices.computeIfAbsent(part.ref(), ref -> new TreeSet<>()).add(part.index()));
            return indices.entrySet().stream()
                    .map(e -> new BatchItems(
                            e.getKey().value(),
                            IndexRanges.ofIndices(e.getValue().stream()
                                    .mapToInt(Integer::intValue)
                                    .toArray())))
                    .toList();
        }

        /** Those of the item and its parts with codes. */
        Set<ProductId> products() {
            Set<ProductId> products = new TreeSet<>(Set.of(item.productId()));
            parts.forEach(part -> products.add(part.productId()));
            return products;
        }
    }

    private final EventRecorder eventRecorder;
    private final LotRepository lotRepository;

    @Inject
    AssemblyRecorder(EventRecorder eventRecorder, LotRepository lotRepository) {
        this.eventRecorder = eventRecorder;
        this.lotRepository = lotRepository;
    }

    /**
     * Builds parts into the item ("assemble"), or takes them out ("disassemble").
     *
     * @param item the share that names the item
     * @param lot the id of the lot that the item gets if this work records it as made
     */
    public RecordingResult build(
            SignedInUser who,
            AuthorisableAct act,
            Optional<PlaceInput> where,
            SelectionBrandShare item,
            Work work,
            Optional<String> lot) {
        SelectionBrandShare share = new SelectionBrandShare(
                item.party(),
                item.own(),
                item.goods(),
                work.products(),
                work.parts().size());
        ItemReference name =
                new ItemReference(work.item().ref().value(), work.item().index());
        AssemblyStatement.Parts parts = new AssemblyStatement.Parts(
                work.items(),
                work.counted().stream()
                        .sorted(Comparator.comparing(Amount::lot))
                        .map(some -> new AssemblyStatement.Quantity(some.lot(), some.quantity()))
                        .toList());
        return eventRecorder.write(who, eventRecorder.now(act, where), List.of(share), (one, details) -> {
            work.alongside().run();
            Statement built = act == AuthorisableAct.ASSEMBLE
                    ? new AssembleStatement(name, parts, details)
                    : new DisassembleStatement(name, parts, details);
            return work.item().state().status().equals(ItemState.ISSUED)
                    ? List.of(new CommissionStatement(one.goods(), lot, details), built)
                    : List.of(built);
        });
    }

    public RecordingResult scrap(SignedInUser who, Optional<PlaceInput> where, List<SelectionBrandShare> items) {
        return eventRecorder.write(
                who,
                eventRecorder.now(AuthorisableAct.DESTROY, where),
                items,
                (share, details) -> List.of(new DestroyStatement(share.goods(), details)));
    }

    /** @param lot its id on the chain */
    public RecordingResult count(
            SignedInUser who, Optional<PlaceInput> where, SelectionBrandShare pieces, String lot, Flow flow) {
        return eventRecorder.write(
                who,
                eventRecorder.now(AuthorisableAct.STOCK, where),
                List.of(pieces),
                (share, details) -> List.of(stock(lot, flow, details)));
    }

    /** The same for a lot of the share's one product, by its printed label; a label that is not known yet opens a new lot. */
    public RecordingResult countLabelled(
            SignedInUser who, Optional<PlaceInput> where, SelectionBrandShare pieces, String label, Flow flow) {
        return eventRecorder.write(
                who, eventRecorder.now(AuthorisableAct.STOCK, where), List.of(pieces), (share, details) -> {
                    LotRepository.Named named =
                            lotRepository.named(share.products().iterator().next(), label);
                    List<Statement> all = new ArrayList<>();
                    named.opening().ifPresent(all::add);
                    lotRepository.addDays(named.id(), new LotDates(Optional.empty(), flow.lastDay(), Optional.empty()));
                    all.add(stock(named.id(), flow, details));
                    return all;
                });
    }

    private static CountedPartsStatement stock(String lot, Flow flow, EventDetails details) {
        return new CountedPartsStatement(
                lot, flow.way(), flow.quantity(), flow.to().map(PartyId::value), details);
    }
}
