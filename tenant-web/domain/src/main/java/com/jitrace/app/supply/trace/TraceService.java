package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Traces goods in both directions: from an item or part back to its parts, makers, lots and records; from a part, lot or batch forward to everything
 * that contains it. Each stop shows what the signed-in organisation may see; all others are sealed stops.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class TraceService {
    private final TraceStartResolver origins;
    private final AssemblyLinkFinder assemblyLinkFinder;
    private final WhereUsedFinder whereUsedFinder;
    private final TraceReader reader;
    private final CurrentUser user;
    private final PartyNameLookup partyNameLookup;
    private final ProductNameService productNameService;
    private final ProductCatalogue productCatalogue;

    @Inject
    TraceService(
            TraceStartResolver origins,
            AssemblyLinkFinder assemblyLinkFinder,
            WhereUsedFinder whereUsedFinder,
            TraceReader reader,
            CurrentUser user,
            PartyNameLookup partyNameLookup,
            ProductNameService productNameService,
            ProductCatalogue productCatalogue) {
        this.productCatalogue = productCatalogue;
        this.productNameService = productNameService;
        this.partyNameLookup = partyNameLookup;
        this.origins = origins;
        this.assemblyLinkFinder = assemblyLinkFinder;
        this.whereUsedFinder = whereUsedFinder;
        this.reader = reader;
        this.user = user;
    }

    /** The visible journey of the named item; empty when the text names several. */
    public List<ItemJourneyStep> readWay(String typed) {
        OrganisationId self = user.required().organisation();
        return origins.find(self, typed)
                .filter(origin -> origin.count() == 1)
                .map(origin -> origin.items().get(0))
                .map(item -> reader.journey(self, item))
                .orElse(List.of());
    }

    /** What it contains; empty when this organisation knows no such goods. */
    public Optional<Trace> readBack(String typed) {
        OrganisationId self = user.required().organisation();
        return origins.find(self, typed).map(origin -> reader.trace(self, origin, assemblyLinkFinder::parts));
    }

    /** Everything that contains it. */
    public Optional<Trace> readForward(String typed) {
        OrganisationId self = user.required().organisation();
        return origins.find(self, typed).map(origin -> reader.trace(self, origin, assemblyLinkFinder::uses));
    }

    /** Everything that contains it, in numbers. */
    public Optional<FaultImpactSummary> readReach(String typed) {
        OrganisationId self = user.required().organisation();
        return origins.find(self, typed).map(origin -> whereUsedFinder.reach(self, origin));
    }

    /** The start of a trace; empty when this organisation knows no such goods. */
    public Optional<TraceOrigin> find(String typed) {
        return origins.find(user.required().organisation(), typed);
    }

    /** Each lot that a number, id or {@linkplain #choices choice} means; none if it fits no lot, or needs a choice. */
    public List<TraceOrigin> findLots(String typed) {
        return origins.lots(user.required().organisation(), typed);
    }

    /** The meanings of a number for which {@link #find} is empty because it fits several lots; otherwise none. */
    public List<LotChoice> choices(String typed) {
        SignedInUser who = user.required();
        List<NumberedLotFinder.Lot> lots = origins.ambiguousLots(who.organisation(), typed);
        List<LotChoice> choices =
                new ArrayList<>(lots.stream().map(lot -> choice(who, lot)).toList());
        if (!lots.isEmpty() && NumberedLotFinder.canBeJoined(lots)) {
            choices.add(new LotChoice(
                    NumberedLotFinder.ALL + typed.trim(),
                    "",
                    "",
                    choices.stream().mapToLong(LotChoice::items).sum()));
        }
        return choices;
    }

    /** The lots of several products that the trace of this number joins. A quality notice needs one of them, to cover its later goods too. */
    public List<LotChoice> joinedLots(String typed) {
        SignedInUser who = user.required();
        return origins.joinedLots(who.organisation(), typed).stream()
                .map(lot -> choice(who, lot))
                .toList();
    }

    private LotChoice choice(SignedInUser who, NumberedLotFinder.Lot lot) {
        String product = productCatalogue
                .find(who.organisation(), lot.product())
                .map(Product::name)
                .or(() -> lot.items().refs().stream().findFirst().flatMap(productNameService::find))
                .orElse("");
        return new LotChoice(
                lot.reference(),
                product,
                lot.maker().isEmpty() ? who.organisationName() : partyNameLookup.of(lot.maker()),
                lot.items().count());
    }

    /** Everything that contains these goods, in numbers; the caller has checked that the organisation may see them. */
    public FaultImpactSummary readReach(TraceOrigin origin) {
        return whereUsedFinder.reach(user.required().organisation(), origin);
    }

    /** The named items and everything that now contains some of them, as far as this brand issued it; empty when it knows no such goods. */
    @Allowed(Role.BRAND_ADMIN)
    public Optional<List<ItemNumberRange>> findAffected(String typed) {
        return find(typed).map(this::findAffected);
    }

    /** The same for goods that were found before. */
    @Allowed(Role.BRAND_ADMIN)
    public List<ItemNumberRange> findAffected(TraceOrigin origin) {
        OrganisationId self = user.required().organisation();
        WhereUsedFinder.Items all = whereUsedFinder.of(self, origin).items();
        origin.items().forEach(some -> all.add(some.ref(), some.first(), some.last()));
        return reader.issuedBy(self, all.stretches());
    }
}
