package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.ExpectedGoodsReader;
import com.jitrace.app.goods.custody.WholeUnits;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabels;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Pack;
import com.jitrace.chain.entry.Packing;
import com.jitrace.chain.entry.Ranges;
import com.jitrace.chain.entry.Release;
import com.jitrace.chain.entry.Unpack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.hibernate.Session;

/** Packs items and units into a unit and takes them out. A unit has goods of one brand only. */
@ApplicationScoped
public class PackingItems {
    private static final String PACK = "pack";
    private static final String RELEASE = "release";

    public sealed interface Packed {}

    /**
     * Recorded.
     *
     * @param unit the unit's id on the chain
     * @param label the number on its label, or its id when it has none
     */
    public record Waiting(String unit, String label, long outboxId, int items) implements Packed {}

    public record NotPacked(List<Refusal> refusals) implements Packed {}

    private final Databases databases;
    private final SelectionResolver resolver;
    private final Recording recording;
    private final UnitLabels labels;
    private final CurrentUser user;

    @Inject
    private Outbox outbox;

    @Inject
    private RandomGenerator chance;

    @Inject
    private MovementRules rules;

    @Inject
    private ExpectedGoodsReader reader;

    @Inject
    PackingItems(
            Databases databases,
            SelectionResolver resolver,
            Recording recording,
            UnitLabels labels,
            CurrentUser user) {
        this.databases = databases;
        this.resolver = resolver;
        this.recording = recording;
        this.labels = labels;
        this.user = user;
    }

    /**
     * Packs into a unit.
     *
     * @param unit id or known SSCC of an existing unit; empty for a new one
     * @param sscc the number on a new unit's label, if it has one; only its commitment reaches the chain
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public Packed pack(Selection contents, Optional<String> unit, Optional<String> sscc, Optional<PlaceInput> where) {
        return write(contents, new Target(PACK, unit, sscc, false), where);
    }

    /** The same, but first releases the items that are not released yet. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Packed releaseAndPack(
            Selection contents, Optional<String> unit, Optional<String> sscc, Optional<PlaceInput> where) {
        return write(contents, new Target(PACK, unit, sscc, true), where);
    }

    /** Takes items or inner units out of the unit that directly contains them. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Packed unpack(Selection contents, String unit, Optional<PlaceInput> where) {
        return write(contents, new Target("unpack", Optional.of(unit), Optional.empty(), false), where);
    }

    /** The act and its unit. */
    private record Target(String act, Optional<String> unit, Optional<String> sscc, boolean release) {}

    private Packed write(Selection contents, Target target, Optional<PlaceInput> where) {
        Optional<Sscc> label = target.sscc().flatMap(Sscc::read);
        if (target.sscc().isPresent() && label.isEmpty()) {
            return not(target.sscc().get(), code(target.sscc().get()));
        }
        SignedIn who = user.required();
        ResolvedSelection resolved = resolver.resolve(who.organisation(), contents);
        if (!resolved.refusals().isEmpty()) {
            return new NotPacked(resolved.refusals());
        }
        if (resolved.shares().stream()
                        .map(share -> share.party().id())
                        .distinct()
                        .count()
                != 1) {
            return not("", "capture.one-brand");
        }
        Optional<String> known = target.unit().flatMap(name -> resolver.unit(who.organisation(), name));
        if (target.unit().isPresent() && known.isEmpty()) {
            String named = target.unit().get();
            return not(named, Sscc.isMeant(named) && Sscc.read(named).isEmpty() ? code(named) : "capture.unknown-unit");
        }
        Movement step = new Movement(target.act(), where, resolved.shares(), known.orElse(""), false);
        List<BrandShare> unreleased = target.release() ? unreleased(who, step) : List.of();
        List<Refusal> refusals = unreleased.isEmpty()
                ? rules.firstRefusals(who.organisation(), step)
                : refusalsWithRelease(who.organisation(), step, unreleased);
        if (refusals.isEmpty() && known.isEmpty() && label.isPresent() && isInUse(who, label.get())) {
            return not(label.get().value(), "capture.sscc-in-use");
        }
        return refusals.isEmpty()
                ? databases.of(who.organisation(), session -> {
                    if (!unreleased.isEmpty()) {
                        recording.write(
                                session,
                                who,
                                recording.now(RELEASE, where),
                                unreleased,
                                (share, details) -> List.of(new Release(share.goods(), Optional.empty(), details)));
                    }
                    return write(session, who, step, label);
                })
                : new NotPacked(refusals);
    }

    private List<Refusal> refusalsWithRelease(OrganisationId self, Movement packing, List<BrandShare> unreleased) {
List<Refusal> refusals = rules.firstRefusals(self, Movement.of(RELEASE, packing.where(), unreleased));
return refusals.isEmpty() ? rules.refusals(self, packing, refusal -> refusal.code().equals(BlockReason.NOT_RELEASED.code())) : refusals;
}

private boolean isInUse(SignedIn who, Sscc label) {
        return databases.of(who.organisation(), session -> labels.isRecent(session, label))
                && resolver
                        .resolve(who.organisation(), new Selection.OfUnit(label.value()))
                        .refusals()
                        .isEmpty();
    }

    private static String code(String sscc) {
        return Sscc.isMeant(sscc) ? "capture.sscc-check" : "capture.sscc";
    }

    /** The items that are not released yet, if that is the only obstacle. */
    private List<BrandShare> unreleased(SignedIn who, Movement step) {
        List<BlockedGoods> found = rules.refusals(who.organisation(), step).stream().flatMap(refusal -> refusal.blocked().stream()).toList();
        if (found.isEmpty() || found.stream().anyMatch(one -> one.why() != BlockReason.NOT_RELEASED)) {
            return List.of();
        }
        Map<String, List<Ranges.Range>> ranges = new TreeMap<>();
        found.stream()
                .map(BlockedGoods::goods)
                .forEach(goods -> ranges.computeIfAbsent(goods.ref(), ref -> new ArrayList<>())
                        .add(new Ranges.Range(goods.first(), goods.last())));
        List<BatchItems> items = ranges.entrySet().stream()
                .map(one -> new BatchItems(one.getKey(), new Ranges(one.getValue())))
                .toList();
        int count = found.stream().mapToInt(one -> one.goods().count()).sum();
        return List.of(step.shares().get(0).of(new Goods.Loose(items), count));
    }

    private Packed write(Session session, SignedIn who, Movement step, Optional<Sscc> label) {
        List<BrandShare> parts = step.shares().stream()
                .flatMap(share -> reader
                        .read(session, share.items())
                        .map(outlook -> WholeUnits.parts(session, outlook, step.act(), share, false))
                        .orElse(List.of(share))
                        .stream())
                .toList();
        String unit = step.around().isEmpty() ? OrganisationId.random(chance).value() : step.around();
        Packing.Contents contents = contents(parts);
        if (contents.units().contains(unit)) {
            return not(labels.sscc(session, unit).orElse(unit), "capture.in-itself");
        }
        label.ifPresent(sscc -> labels.keep(session, unit, sscc));
        Optional<String> commitment =
                label.map(sscc -> outbox.commit(session, CanonicalJson.EMPTY.with("sscc", sscc.value())));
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
        if (recorded instanceof Recorded.Waiting waiting) {
            String named = labels.sscc(session, unit).orElse(unit);
            return new Waiting(unit, named, waiting.outboxIds().get(0), waiting.items());
        }
        return new NotPacked(((Recorded.NotRecorded) recorded).refusals());
    }

    private static Packing.Contents contents(List<BrandShare> parts) {
        return new Packing.Contents(
                parts.stream().flatMap(part -> part.items().stream()).toList(), BrandShare.unitsOf(parts));
    }

    private static Packing packing(String act, String unit, Packing.Contents contents, Details details) {
        return act.equals(PACK) ? new Pack(unit, contents, details) : new Unpack(unit, contents, details);
    }

    private static Packed not(String subject, String code) {
        return new NotPacked(List.of(new Refusal(subject, code)));
    }
}
