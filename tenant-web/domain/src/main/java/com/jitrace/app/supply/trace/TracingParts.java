package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.Genealogy;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.PartUse;
import com.jitrace.app.sync.readmodel.ReadModel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/**
 * Traces goods in both directions: from an item or part back to its parts, makers, lots and records; from a part, lot or batch forward to everything
 * that contains it. Each stop shows what the signed-in organisation may see; all others are sealed stops.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class TracingParts {
    private final UnitOfWork unitOfWork;
    private final TraceStartResolver origins;
    private final AssemblyLinks kinship;
    private final WhereUsed spread;
    private final ReadModel model;
    private final Catalogue catalogue;
    private final CodeLookup decoding;
    private final Lots lots;

    @Inject
    TracingParts(
            UnitOfWork unitOfWork,
            TraceStartResolver origins,
            AssemblyLinks kinship,
            WhereUsed spread,
            ReadModel model,
            Catalogue catalogue,
            CodeLookup decoding,
            Lots lots) {
        this.unitOfWork = unitOfWork;
        this.origins = origins;
        this.kinship = kinship;
        this.spread = spread;
        this.model = model;
        this.catalogue = catalogue;
        this.decoding = decoding;
        this.lots = lots;
    }

    /** The visible journey of the named item; empty when the text names several. */
    public List<ItemEvent> readWay(String typed) {
        OrganisationId self = unitOfWork.user().organisation();
        return origins.find(self, typed)
                .filter(origin -> origin.count() == 1)
                .map(origin -> origin.items().get(0))
                .map(item -> unitOfWork.inDatabaseOf(
                        self,
                        session ->
                                model.journey(session, item.ref(), item.span().first())))
                .orElse(List.of());
    }

    /** What it contains; empty when this organisation knows no such goods. */
    public Optional<Trace> readBack(String typed) {
        OrganisationId self = unitOfWork.user().organisation();
        return origins.find(self, typed).map(origin -> seen(self, origin, kinship::parts));
    }

    /** Everything that contains it. */
    public Optional<Trace> readForward(String typed) {
        OrganisationId self = unitOfWork.user().organisation();
        return origins.find(self, typed).map(origin -> seen(self, origin, kinship::uses));
    }

    /** Everything that contains it, in numbers. */
    public Optional<ImpactSummary> readReach(String typed) {
        OrganisationId self = unitOfWork.user().organisation();
        return origins.find(self, typed).map(origin -> spread.reach(self, origin));
    }

    /** The start of a trace; empty when this organisation knows no such goods. */
    public Optional<Origin> find(String typed) {
        return origins.find(unitOfWork.user().organisation(), typed);
    }

    /** Everything that contains these goods, in numbers; the caller has checked that the organisation may see them. */
    public ImpactSummary readReach(Origin origin) {
        return spread.reach(unitOfWork.user().organisation(), origin);
    }

    /** The named items and everything that now contains some of them, as far as this brand issued it; empty when it knows no such goods. */
    @Allowed(Role.BRAND_ADMIN)
    public Optional<List<Origin.Stretch>> findAffected(String typed) {
        return find(typed).map(this::findAffected);
    }

    /** The same for goods that were found before. */
    @Allowed(Role.BRAND_ADMIN)
    public List<Origin.Stretch> findAffected(Origin origin) {
        OrganisationId self = unitOfWork.user().organisation();
        WhereUsed.Items all = spread.of(self, origin).items();
        origin.items()
                .forEach(some ->
                        all.add(some.ref(), some.span().first(), some.span().last()));
        return unitOfWork.inDatabaseOf(
                self,
                session -> all.stretches().stream()
                        .filter(some -> model.batch(session, some.ref()).isPresent())
                        .toList());
    }

    private Trace seen(OrganisationId self, Origin origin, Walk.Neighbours neighbours) {
        Walk walk = Walk.from(origin.items(), neighbours, Trace.NODES_MAX);
        Map<Origin.Stretch, KnownStops.Told> told =
                unitOfWork.inDatabaseOf(self, session -> KnownStops.read(model, session, stops(walk)));
        Map<String, String> names =
                names(told.keySet().stream().map(Origin.Stretch::ref).distinct().toList());
        return unitOfWork.inDatabaseOf(self, session -> {
            List<Node> nodes = new ArrayList<>();
            for (Walk.Step step : walk.steps()) {
                if (step.found() instanceof Walk.Near near) {
                    KnownStops.Told one = told.get(near.items());
                    Node.Content content = one == null
                            ? new Node.Sealed(near.items().count())
                            : items(session, near.items(), one, names);
                    nodes.add(new Node(nodes.size(), step.before(), step.depth(), content, near.in(), near.out()));
                } else {
                    Walk.Counted counted = (Walk.Counted) step.found();
                    nodes.add(new Node(
                            nodes.size(),
                            step.before(),
                            step.depth(),
                            pieces(session, counted),
                            counted.in(),
                            PartUse.Deed.UNTOLD));
                }
            }
            return new Trace(origin.title(), nodes, walk.more(), walk.deeper());
        });
    }

    private static List<Origin.Stretch> stops(Walk walk) {
        return walk.steps().stream()
                .map(Walk.Step::found)
                .filter(Walk.Near.class::isInstance)
                .map(near -> ((Walk.Near) near).items())
                .distinct()
                .toList();
    }

    /** Names of the batches' products. */
    private Map<String, String> names(List<String> refs) {
        Map<String, String> names = new HashMap<>();
        for (String ref : refs) {
            decoding.locateFirst(ref)
                    .flatMap(item -> catalogue.find(item.brand(), item.productId()))
                    .map(Product::name)
                    .ifPresent(name -> names.put(ref, name));
        }
        return names;
    }

    private Node.Content items(Session session, Origin.Stretch items, KnownStops.Told told, Map<String, String> names) {
        String lot = told.state().lot();
        return new Node.Items(
                items,
                names.getOrDefault(items.ref(), ""),
                told.state(),
                items.count() == 1 ? Standings.of(told.state(), 1) : Standings.read(session, items),
                told.maker(),
                lot.isEmpty() ? recordedLots(session, items, told) : label(session, lot),
                told.records());
    }

    /** The lots that the makers' records name; neighbouring parts may be of several. */
    private static String recordedLots(Session session, Origin.Stretch items, KnownStops.Told told) {
        return items.count() == 1 || told.records() == 0
                ? told.lot()
                : String.join(
                        ", ",
                        Sql.of(
                                        "SELECT DISTINCT lot FROM part_record WHERE ref = ? AND first_index <= ? AND last_index >= ? AND lot <> '' ORDER BY lot",
                                        items.ref(),
                                        items.span().last(),
                                        items.span().first())
                                .texts(session));
    }

    private Node.Content pieces(Session session, Walk.Counted counted) {
        Genealogy genealogy = new Genealogy(session);
        Optional<CertifiedLot> lot = genealogy.lot(counted.lot());
        if (lot.isEmpty() && genealogy.flowsOf(counted.lot(), 1).isEmpty()) {
            return new Node.Sealed(counted.pieces());
        }
        String product = lot.flatMap(known -> catalogue.find(session, known.productId()))
                .map(Product::name)
                .orElse("");
        return new Node.Pieces(label(session, counted.lot()), product, counted.pieces());
    }

    private String label(Session session, String lot) {
        return lots.label(session, lot).orElse(lot);
    }
}
