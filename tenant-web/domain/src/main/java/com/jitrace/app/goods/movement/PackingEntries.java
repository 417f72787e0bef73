package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.ExpectedGoodsReader;
import com.jitrace.app.goods.custody.WholeUnits;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabels;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Pack;
import com.jitrace.chain.entry.Packing;
import com.jitrace.chain.entry.Unpack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Writes a checked packing or unpacking, with the label of a new unit. */
@ApplicationScoped
class PackingEntries {
    private final Recording recording;
    private final ExpectedGoodsReader reader;
    private final UnitLabels labels;
    private final Ids ids;

    @Inject
    PackingEntries(Recording recording, ExpectedGoodsReader reader, UnitLabels labels, Ids ids) {
        this.recording = recording;
        this.reader = reader;
        this.labels = labels;
        this.ids = ids;
    }

    /** Releases items in the transaction that packs them. */
    void release(Session session, SignedIn who, Optional<PlaceInput> where, List<BrandShare> items) {
        recording.write(session, who, recording.now("release", where), items, ItemPlanner::withoutLot);
    }

    Recorded write(Session session, SignedIn who, Movement step, Optional<Sscc> label) {
        List<BrandShare> parts = step.shares().stream()
                .flatMap(share -> reader
                        .read(session, share.items())
                        .map(outlook -> WholeUnits.parts(session, outlook, step.act(), share, false))
                        .orElse(List.of(share))
                        .stream())
                .toList();
        String unit = step.around().isEmpty() ? ids.next() : step.around();
        Packing.Contents contents = contents(parts);
        if (contents.units().contains(unit)) {
            return new Recorded.NotRecorded(
                    List.of(new Refusal(labels.sscc(session, unit).orElse(unit), "capture.in-itself")));
        }
        Optional<String> commitment = label.map(sscc -> labels.labelNewUnit(session, unit, sscc));
        Recorded recorded = recording.write(
                session,
                who,
                recording.now(step.act(), step.where()),
                List.of(BrandShare.together(parts.get(0).goods(), parts)),
                (all, details) -> List.of(packing(
                        step.act(),
                        unit,
                        contents,
                        commitment.map(details::withDoc).orElse(details))));
        return switch (recorded) {
            case Recorded.Waiting waiting ->
                new Recorded.Waiting(
                        waiting.outboxIds(),
                        waiting.items(),
                        Optional.of(new Recorded.Unit(
                                unit, labels.sscc(session, unit).orElse(unit))));
            case Recorded.NotRecorded refused -> refused;
        };
    }

    private static Packing.Contents contents(List<BrandShare> parts) {
        return new Packing.Contents(
                parts.stream().flatMap(part -> part.items().stream()).toList(), BrandShare.unitsOf(parts));
    }

    private static Packing packing(String act, String unit, Packing.Contents contents, Details details) {
        return act.equals("pack") ? new Pack(unit, contents, details) : new Unpack(unit, contents, details);
    }
}
