package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.movement.command.FillCases;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabels;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Pack;
import com.jitrace.chain.entry.Packing;
import com.jitrace.chain.entry.Ranges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Plans the filling of new cases and their pallet: all of them or none. */
@ApplicationScoped
class CasePlanner {
    private static final String PACK = "pack";

    private final SelectionResolver resolver;
    private final MovementRules rules;
    private final Recording recording;
    private final UnitLabels labels;
    private final Ids ids;

    @Inject
    CasePlanner(SelectionResolver resolver, MovementRules rules, Recording recording, UnitLabels labels, Ids ids) {
        this.resolver = resolver;
        this.rules = rules;
        this.recording = recording;
        this.labels = labels;
        this.ids = ids;
    }

    /** A new case or pallet, and what goes into it. */
    private record Filling(String unit, Optional<Sscc> label, Packing.Contents contents) {}

    MovementPlan fill(SignedIn who, FillCases command) {
        ResolvedSelection items = resolver.resolve(who.organisation(), command.items());
        List<Refusal> refusals = items.refusals().isEmpty()
                ? rules.refusals(who.organisation(), Movement.ofEachItem(PACK, command.where(), items.shares()))
                : items.refusals();
        if (!refusals.isEmpty()) {
            return new MovementPlan.Refused(refusals);
        }
        BrandShare share = items.shares().getFirst();
        return new MovementPlan.Deferred(() -> {
            List<Filling> fillings = fillings(command, share.party().tenant());
            return new MovementPlan.Ready(session -> write(session, who, command, share, fillings));
        });
    }

    /** The cases, then the pallet. */
    private List<Filling> fillings(FillCases command, OrganisationId brand) {
        Iterator<Sscc> free = command.numbers()
                .next(brand, command.cases() + (command.pallet() ? 1 : 0))
                .iterator();
        List<Filling> all = new ArrayList<>();
        for (int done = 0; done < command.cases(); done++) {
            int first = command.items().first() + done * command.each();
            int last = first + Math.min(command.each() - 1, command.items().last() - first);
            all.add(filling(
                    free,
                    new Packing.Contents(
                            List.of(new BatchItems(command.items().ref(), Ranges.of(first, last))), List.of())));
        }
        if (command.pallet()) {
            all.add(filling(
                    free,
                    new Packing.Contents(
                            List.of(), all.stream().map(Filling::unit).sorted().toList())));
        }
        return all;
    }

    private Filling filling(Iterator<Sscc> free, Packing.Contents contents) {
        return new Filling(ids.next(), free.hasNext() ? Optional.of(free.next()) : Optional.empty(), contents);
    }

    private Recorded write(Session session, SignedIn who, FillCases command, BrandShare items, List<Filling> fillings) {
        Recording.Event act = recording.now(PACK, command.where());
        Recording.Entries entries = recording.begin(session, List.of());
        for (Filling one : fillings) {
            Optional<String> refused = recording.add(
                    session,
                    entries,
                    act,
                    List.of(items.of(Goods.unit(one.unit()), 0)),
                    (share, details) -> List.of(new Pack(one.unit(), one.contents(), labelled(session, one, details))));
            if (refused.isPresent()) {
                return new Recorded.NotRecorded(List.of(new Refusal("", refused.get())));
            }
        }
        Optional<Recorded.Unit> pallet = Optional.of(fillings.getLast())
                .filter(last -> command.pallet())
                .map(last -> new Recorded.Unit(
                        last.unit(), last.label().map(Sscc::value).orElse(last.unit())));
        return new Recorded.Waiting(recording.send(session, who, PACK, entries).outboxIds(), items.count(), pallet);
    }

    private Details labelled(Session session, Filling filling, Details details) {
        return filling.label()
                .map(sscc -> details.withDoc(labels.labelNewUnit(session, filling.unit(), sscc)))
                .orElse(details);
    }
}
