package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.CustodyCheck;
import com.jitrace.app.goods.custody.ExpectedGoodsReader;
import com.jitrace.app.goods.custody.RecalledGoods;
import com.jitrace.app.goods.custody.WholeUnits;
import com.jitrace.app.goods.delivery.DamagedPieces;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.GatedParts;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.unit.UnitLabels;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Goods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/**
 * Predicts before a step is recorded whether the validators would refuse it, and names the goods and the reason. The organisation's own steps that
 * are not certified yet count as done. The validators still decide: something can change between this check and the block.
 */
@ApplicationScoped
public class CheckingGoods {
    private static final int REFUSALS_MAX = 100;
    private static final String SELL = "sell";

    /**
     * A step to be checked.
     *
     * @param around the unit into which goods are packed or out of which they are taken, or ""
     */
    public record Step(String act, Optional<PlaceInput> where, List<BrandShare> shares, String around) {
        public static Step of(String act, Optional<PlaceInput> where, List<BrandShare> shares) {
            return new Step(act, where, shares, "");
        }
    }

    private final Databases databases;
    private final ExpectedGoodsReader reader;
    private final Recording recording;
    private final RecalledGoods recalled;
    private final Projector projector;

    @Inject
    private UnitLabels labels;

    @Inject
    private UnfinishedCheck unfinished;

    @Inject
    CheckingGoods(
            Databases databases,
            ExpectedGoodsReader reader,
            Recording recording,
            RecalledGoods recalled,
            Projector projector) {
        this.databases = databases;
        this.reader = reader;
        this.recording = recording;
        this.recalled = recalled;
        this.projector = projector;
    }

    /** Why the step cannot be recorded; empty when no obstacle is known. */
    public List<Refusal> refusals(SignedIn who, Step step) {
        List<Refusal> unauthorised = certain(who.organisation(), session -> unauthorised(session, step));
        return unauthorised.isEmpty()
                ? blockedGoods(who.organisation(), step).stream()
                        .limit(REFUSALS_MAX)
                        .map(BlockedGoods::refusal)
                        .toList()
                : unauthorised;
    }

    /** The obstacles for a step with these goods; the authorisation is not checked. */
    List<BlockedGoods> blockedGoods(OrganisationId self, Step step) {
        List<BlockedGoods> found = certain(self, session -> look(session, step));
        return found.isEmpty() ? beyondTheState(self, step) : found;
    }

    private List<BlockedGoods> beyondTheState(OrganisationId self, Step step) {
        return switch (step.act()) {
            case SELL -> unsaleable(self, step);
            case "return" -> databases.of(self, session -> OwnedPieces.among(session, step.shares()));
            default -> List.of();
        };
    }

    private List<BlockedGoods> unsaleable(OrganisationId self, Step step) {
        List<BlockedGoods> all = new ArrayList<>(recalled(self, step));
        all.addAll(databases.of(self, session -> DamagedPieces.among(session, step.shares())));
        return all;
    }

    /** The recalled goods. After a hit, the brand's read model is brought up to date and read again, since the recall may have been lifted. */
    private List<BlockedGoods> recalled(OrganisationId self, Step step) {
        List<BlockedGoods> found = recalls(self, step);
        if (found.isEmpty()) {
            return found;
        }
        step.shares().stream().map(share -> share.party().tenant()).distinct().forEach(projector::follow);
        return recalls(self, step);
    }

    /**
     * The obstacles for each item by itself. An item that arrives in a unit is no obstacle when all items of that unit are named, because the unit
     * is then received as a whole.
     */
    public List<BlockedGoods> piecewise(OrganisationId self, String act, List<BrandShare> shares) {
        if (shares.isEmpty()) {
            return List.of();
        }
        Step step = Step.of(act, Optional.empty(), shares);
        List<BlockedGoods> all = new ArrayList<>(certain(self, session -> eachItem(session, step)));
        if (act.equals("receive")) {
            all.removeIf(one -> one.why() == BlockReason.COMES_PACKED);
            blockedGoods(self, step).stream()
                    .filter(one -> one.why() == BlockReason.COMES_PACKED)
                    .forEach(all::add);
        }
        all.addAll(beyondTheState(self, step));
        return all;
    }

    /** The obstacle for packing into an existing unit. */
    public Optional<Refusal> intoUnit(OrganisationId self, BrandShare contents, String unit) {
        return certain(
                        self,
                        session -> reader
                                .read(session, List.of())
                                .flatMap(outlook -> new CustodyCheck(
                                                outlook.goods(),
                                                contents.party().id(),
                                                contents.own())
                                        .around("pack", unit))
                                .map(one -> labelled(session, one))
                                .stream()
                                .toList())
                .stream()
                .findFirst()
                .map(BlockedGoods::refusal);
    }

    private List<BlockedGoods> eachItem(Session session, Step step) {
        List<BlockedGoods> all = new ArrayList<>();
        for (BrandShare share : step.shares()) {
            reader.read(session, share.items())
                    .ifPresent(outlook -> all.addAll(
                            new CustodyCheck(outlook.goods(), share.party().id(), share.own())
                                    .items(step.act(), share.items(), "")));
        }
        all.addAll(unfinished.of(session, step));
        return all.stream().map(one -> labelled(session, one)).toList();
    }

    /** Why the validators would refuse this act for lack of an authorisation; empty when this organisation knows no reason. */
    public Optional<Refusal> refusal(OrganisationId self, String act, Optional<PlaceInput> where, BrandShare share) {
        return certain(
                        self,
                        session -> recording.refusal(session, act, where, share).stream()
                                .toList())
                .stream()
                .findFirst();
    }

    /** The units of which a shipment of these items would take only a part. */
    public List<BlockedGoods> partlySelected(OrganisationId self, List<BrandShare> shares) {
        return databases.of(self, session -> {
            List<BlockedGoods> partlySelected = new ArrayList<>();
            for (BrandShare share : shares) {
                reader.read(session, share.items())
                        .map(outlook -> new WholeUnits(session, outlook).sort(share.items(), share.own()))
                        .ifPresent(sorted -> sorted.partlySelected().stream()
                                .map(unit -> BlockedGoods.of(BlockReason.TORN, NamedGoods.unit(label(session, unit)), ""))
                                .forEach(partlySelected::add));
            }
            return partlySelected;
        });
    }

    private List<BlockedGoods> recalls(OrganisationId self, Step step) {
        return step.shares().stream()
                .flatMap(share -> recalled.among(self, share).stream())
                .toList();
    }

    /** An obstacle may come from a read model that lags behind. So after a hit the model is brought up to date and read again. */
    private <T> List<T> certain(OrganisationId self, java.util.function.Function<Session, List<T>> look) {
        List<T> found = databases.of(self, look);
        if (found.isEmpty()) {
            return found;
        }
        projector.follow(self);
        return databases.of(self, look);
    }

    /** Whether a product among the goods may be received only at a receiving gate. */
    public boolean isForGate(OrganisationId self, String act, List<BrandShare> shares) {
        return databases.of(self, session -> recording.isForGate(session, act, shares));
    }

    private List<Refusal> unauthorised(Session session, Step step) {
        if (recording.isForGate(session, step.act(), step.shares())) {
            return List.of(new Refusal("", GatedParts.ONLY_AT_GATE));
        }
        return step.shares().stream()
                .flatMap(share -> recording.refusal(session, step.act(), step.where(), share).stream())
                .distinct()
                .toList();
    }

    private List<BlockedGoods> look(Session session, Step step) {
        List<BatchItems> items =
                step.shares().stream().flatMap(share -> share.items().stream()).toList();
        List<BlockedGoods> all = new ArrayList<>();
        reader.read(session, items).ifPresent(outlook -> {
            for (BrandShare share : step.shares()) {
                CustodyCheck rules =
                        new CustodyCheck(outlook.goods(), share.party().id(), share.own());
                if (!step.around().isEmpty()) {
                    rules.around(step.act(), step.around()).ifPresent(all::add);
                }
                for (BrandShare part : WholeUnits.parts(session, outlook, step.act(), share, false)) {
                    if (part.goods() instanceof Goods.OfUnit unit) {
                        rules.unit(step.act(), unit.unit(), step.around()).ifPresent(all::add);
                    } else {
                        all.addAll(rules.items(step.act(), part.items(), step.around()));
                    }
                }
            }
        });
        all.addAll(unfinished.of(session, step));
        return all.stream().distinct().map(one -> labelled(session, one)).toList();
    }

    /** Replaces the ids of units by the numbers on their labels, which users know. */
    private BlockedGoods labelled(Session session, BlockedGoods blocked) {
        BlockedGoods named = blocked.goods().isItems()
                ? blocked
                : new BlockedGoods(
                        blocked.why(),
                        NamedGoods.unit(label(session, blocked.goods().unit())),
                        blocked.other(),
                        blocked.remedy());
        return blocked.why().namesUnit() ? named.about(label(session, blocked.other())) : named;
    }

    private String label(Session session, String unit) {
        return labels.sscc(session, unit).orElse(unit);
    }
}
