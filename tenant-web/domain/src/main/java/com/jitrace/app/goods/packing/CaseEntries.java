package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabels;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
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

/** Numbers and labels new cases and their pallet, and writes their checked packings as one decision. */
@ApplicationScoped
class CaseEntries {
    static final String PACK = "pack";

    private final Databases databases;
    private final Recording recording;
    private final NumberingUnits numbers;
    private final UnitLabels labels;
    private final Ids ids;

    @Inject
    CaseEntries(Databases databases, Recording recording, NumberingUnits numbers, UnitLabels labels, Ids ids) {
        this.databases = databases;
        this.recording = recording;
        this.numbers = numbers;
        this.labels = labels;
        this.ids = ids;
    }

    /** A new case or pallet, and what goes into it. */
    private record Filling(String unit, Optional<Sscc> label, Packing.Contents contents) {}

    PackingIntoCases.Outcome write(
            SignedIn who, PackingIntoCases.Line line, BrandShare share, Optional<PlaceInput> where) {
        List<Filling> fillings = fillings(line, share.party().tenant());
        Optional<String> refused = databases.of(
                who.organisation(), session -> write(session, who, recording.now(PACK, where), share, fillings));
        if (refused.isPresent()) {
            return new PackingIntoCases.Stopped(List.of(new Refusal("", refused.get())));
        }
        Filling last = fillings.getLast();
        return new PackingIntoCases.Packed(
                share.count(),
                line.cases(),
                line.pallet() ? last.label().map(Sscc::value).orElse(last.unit()) : "");
    }

    /** The cases, then the pallet. */
    private List<Filling> fillings(PackingIntoCases.Line line, OrganisationId brand) {
        Iterator<Sscc> free =
                numbers.nextOf(brand, line.cases() + (line.pallet() ? 1 : 0)).iterator();
        List<Filling> all = new ArrayList<>();
        for (int done = 0; done < line.cases(); done++) {
            int first = line.items().first() + done * line.each();
            int last = first + Math.min(line.each() - 1, line.items().last() - first);
            all.add(filling(
                    free,
                    new Packing.Contents(
                            List.of(new BatchItems(line.items().ref(), Ranges.of(first, last))), List.of())));
        }
        if (line.pallet()) {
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

    /** Returns the key of a text when the packing is refused. */
    private Optional<String> write(
            Session session, SignedIn who, Recording.Event act, BrandShare items, List<Filling> fillings) {
        Recording.Entries entries = recording.begin(session, List.of());
        for (Filling one : fillings) {
            Optional<String> refused = recording.add(
                    session,
                    entries,
                    act,
                    List.of(items.of(Goods.unit(one.unit()), 0)),
                    (share, details) -> List.of(new Pack(one.unit(), one.contents(), labelled(session, one, details))));
            if (refused.isPresent()) {
                return refused;
            }
        }
        recording.send(session, who, PACK, entries);
        return Optional.empty();
    }

    private Details labelled(Session session, Filling filling, Details details) {
        return filling.label()
                .map(sscc -> details.withDoc(labels.labelNewUnit(session, filling.unit(), sscc)))
                .orElse(details);
    }
}
