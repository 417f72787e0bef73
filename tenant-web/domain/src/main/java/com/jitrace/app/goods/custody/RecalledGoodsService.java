package com.jitrace.app.goods.custody;

import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the recalled goods that an organisation holds or expects, with the reason and the remedy. It reads the brand's read model, because only the
 * brand sees every lot. It never asks about other goods, and returns only the words that every consumer can read.
 */
@ApplicationScoped
public class RecalledGoodsService {
    /**
     * Recalled items of one batch.
     *
     * @param brand the brand that recalled them
     * @param inHand how many of them this organisation has now and could sell
     */
    public record Recalled(
            OrganisationId brand,
            ProductId productId,
            BatchRef ref,
            IndexSpan items,
            RecalledItemFinder.Words words,
            int inHand) {
        public int count() {
            return items.count();
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final ReadModelQueries readModelQueries;
    private final ItemRunRepository itemRunRepository;
    private final RecalledItemFinder recalledItemFinder;

    @Inject
    RecalledGoodsService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            ReadModelQueries readModelQueries,
            ItemRunRepository itemRunRepository,
            RecalledItemFinder recalledItemFinder) {
        this.recalledItemFinder = recalledItemFinder;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.readModelQueries = readModelQueries;
        this.itemRunRepository = itemRunRepository;
    }

    /** The recalled goods that the signed-in organisation holds or expects, without its own products, whose recalls it decided itself. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public List<Recalled> ofOthers() {
        OrganisationId self = unitOfWork.user().organisation();
        return atHand(organisationDirectory.parties(self, PartyScope.NOT_DECLINED).stream()
                .filter(party -> !party.tenant().equals(self))
                .toList());
    }

    private List<Recalled> atHand(List<Party> parties) {
        OrganisationId self = unitOfWork.user().organisation();
        List<Recalled> all = new ArrayList<>();
        for (Party party : parties) {
            if (!hasRecalls(party.tenant())) {
                continue;
            }
            List<RecalledItemFinder.Hull> hulls =
                    databases.inTransaction(self, () -> itemRunRepository.boundsAt(party.id())).stream()
                            .flatMap(items -> hull(self, items).stream())
                            .toList();
            List<RecalledItemFinder.Found> flagged = flagged(party.tenant(), hulls);
            all.addAll(databases.inTransaction(self, () -> held(party, flagged)));
        }
        return all;
    }

    private boolean hasRecalls(OrganisationId brand) {
        return databases.readOnly(
                brand, () -> !readModelQueries.recallsInForce().isEmpty());
    }

    /** Whether an item is recalled; the caller has checked that the organisation may see it. */
    boolean isRecalled(IssuedBatch batch, int index) {
        return !flagged(
                        batch.brand(),
                        List.of(new RecalledItemFinder.Hull(
                                batch.ref(), batch.productId(), new IndexSpan(index, index))))
                .isEmpty();
    }

    private Optional<RecalledItemFinder.Hull> hull(OrganisationId self, BatchItems items) {
        IndexSpan span = new IndexSpan(
                items.ranges().ranges().get(0).first(), items.ranges().last());
        return accessCheckedCodeResolver
                .findBatch(self, new BatchRef(items.batch()))
                .map(batch -> new RecalledItemFinder.Hull(batch.ref(), batch.productId(), span));
    }

    private List<RecalledItemFinder.Found> flagged(OrganisationId brand, List<RecalledItemFinder.Hull> hulls) {
        return hulls.isEmpty() ? List.of() : databases.readOnly(brand, () -> recalledItemFinder.among(hulls));
    }

    private List<Recalled> held(Party party, List<RecalledItemFinder.Found> flagged) {
        List<Recalled> all = new ArrayList<>();
        for (RecalledItemFinder.Found flag : flagged) {
            BatchRef ref = flag.hull().ref();
            for (ItemStateRun run :
                    readModelQueries.runs(ref, flag.span().first(), flag.span().last())) {
                ItemState state = run.state();
                if (state.custodian().equals(party.id()) || state.addressee().equals(party.id())) {
                    IndexSpan both = run.span().and(flag.span()).orElseThrow();
                    boolean here = state.status().equals(ItemState.RELEASED)
                            && state.addressee().isEmpty();
                    all.add(new Recalled(
                            party.tenant(), flag.hull().product(), ref, both, flag.words(), here ? both.count() : 0));
                }
            }
        }
        return all;
    }
}
