package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.CustodyCheck;
import com.jitrace.app.goods.custody.ExpectedGoodsReader;
import com.jitrace.app.goods.custody.WholeUnits;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.AuthorisationChoice;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.unit.UnitLabels;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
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
public class CustodyRule implements MovementRule {
    private final Databases databases;
    private final FreshReads reads;
    private final ExpectedGoodsReader reader;
    private final UnitLabels labels;

    private final AuthorisationChoice authorisations;

    @Inject
    CustodyRule(
            Databases databases,
            FreshReads reads,
            ExpectedGoodsReader reader,
            UnitLabels labels,
            AuthorisationChoice authorisations) {
        this.authorisations = authorisations;
        this.databases = databases;
        this.reads = reads;
        this.reader = reader;
        this.labels = labels;
    }

    @Override
    public Stage stage() {
        return Stage.CUSTODY;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, String act) {
        return procedure == Movement.Procedure.PLAIN;
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        return BlockedGoods.refusals(reads.confirmed(
                self, session -> movement.itemByItem() ? piecewise(session, movement) : look(session, movement)));
    }

    /** An item that arrives in a unit is not blocked when all items of that unit are named, because the unit is then received as a whole. */
    private List<BlockedGoods> piecewise(Session session, Movement movement) {
        List<BlockedGoods> all = new ArrayList<>(eachItem(session, movement));
        if (all.removeIf(one -> one.why() == BlockReason.COMES_PACKED)) {
            look(session, movement).stream()
                    .filter(one -> one.why() == BlockReason.COMES_PACKED)
                    .forEach(all::add);
        }
        return all;
    }

    /** The obstacle for packing into an existing unit. */
    public Optional<Refusal> intoUnit(OrganisationId self, BrandShare contents, String unit) {
        return reads
                .confirmed(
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

    private List<BlockedGoods> eachItem(Session session, Movement movement) {
        List<BlockedGoods> all = new ArrayList<>();
        for (BrandShare share : movement.shares()) {
            reader.read(session, share.items())
                    .ifPresent(outlook -> all.addAll(
                            new CustodyCheck(outlook.goods(), share.party().id(), share.own())
                                    .items(movement.act(), share.items(), "")));
        }
        return all.stream().map(one -> labelled(session, one)).toList();
    }

    /** The units of which a shipment of these items would take only a part. */
    public List<BlockedGoods> partlySelected(OrganisationId self, List<BrandShare> shares) {
        return databases.of(self, session -> {
            List<BlockedGoods> partlySelected = new ArrayList<>();
            for (BrandShare share : shares) {
                reader.read(session, share.items())
                        .map(outlook -> new WholeUnits(session, outlook).sort(share.items(), share.own()))
                        .ifPresent(sorted -> sorted.partlySelected().stream()
                                .map(unit ->
                                        BlockedGoods.of(BlockReason.TORN, NamedGoods.unit(label(session, unit)), ""))
                                .forEach(partlySelected::add));
            }
            return partlySelected;
        });
    }

    /** The shares of a shipment with each unit in place of its items, also where only some of them are named. */
    List<BrandShare> withWholeUnits(OrganisationId self, List<BrandShare> shares) {
        return databases.of(
                self,
                session -> shares.stream()
                        .flatMap(share -> reader
                                .read(session, share.items())
                                .map(outlook -> WholeUnits.parts(session, outlook, "ship", share, true))
                                .orElse(List.of(share))
                                .stream())
                        .toList());
    }

    private List<BlockedGoods> look(Session session, Movement movement) {
        List<BatchItems> items = movement.shares().stream()
                .flatMap(share -> share.items().stream())
                .toList();
        List<BlockedGoods> all = new ArrayList<>();
        reader.read(session, items).ifPresent(outlook -> {
            for (BrandShare share : movement.shares()) {
                CustodyCheck rules =
                        new CustodyCheck(outlook.goods(), share.party().id(), share.own());
                if (!movement.around().isEmpty()) {
                    rules.around(movement.act(), movement.around()).ifPresent(all::add);
                }
                for (BrandShare part : WholeUnits.parts(session, outlook, movement.act(), share, false)) {
                    if (part.goods() instanceof Goods.OfUnit unit) {
                        rules.unit(
                                        movement.act(),
                                        unit.unit(),
                                        movement.around(),
                                        () -> authorisations
                                                .refusal(session, "unpack", movement.where(), share)
                                                .isEmpty())
                                .ifPresent(all::add);
                    } else {
                        all.addAll(rules.items(movement.act(), part.items(), movement.around()));
                    }
                }
            }
        });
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
