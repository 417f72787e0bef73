package com.jitrace.app.goods.custody;

import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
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
            OrganisationId brand, String productId, String ref, ItemStateRun.Span items, Words words, int inHand) {
        public int count() {
            return items.last() - items.first() + 1;
        }
    }

    /** The brand's words: what is wrong and what to do; the remedy is "" when there is none. */
    public record Words(String reason, String remedy) {}

    /** The range from the first to the last of the relevant items of a batch. */
    private record Hull(IssuedBatch batch, ItemStateRun.Span span) {}

    private record Flagged(Hull hull, ItemStateRun.Span span, Words words) {
        boolean goesOnWith(Flagged next) {
            return hull.equals(next.hull) && words.equals(next.words) && next.span.first() <= span.last() + 1;
        }

        Flagged and(Flagged next) {
            return new Flagged(
                    hull, new ItemStateRun.Span(span.first(), Math.max(span.last(), next.span.last())), words);
        }
    }

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final ReadModelQueries readModelQueries;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final UnitRepository unitRepository;
    private final ItemRunRepository itemRunRepository;

    @Inject
    RecalledGoodsService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            ReadModelQueries readModelQueries,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            UnitRepository unitRepository,
            ItemRunRepository itemRunRepository) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.readModelQueries = readModelQueries;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.unitRepository = unitRepository;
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
            List<Hull> hulls = unitOfWork.inDatabaseOf(self, () -> itemRunRepository.boundsAt(party.id())).stream()
                    .flatMap(items -> hull(self, items).stream())
                    .toList();
            List<Flagged> flagged = flagged(party.tenant(), hulls);
            all.addAll(unitOfWork.inDatabaseOf(self, () -> held(party.id(), flagged)));
        }
        return all;
    }

    private boolean hasRecalls(OrganisationId brand) {
        return unitOfWork.readDatabaseOf(
                brand, () -> !readModelQueries.recallsInForce().isEmpty());
    }

    /** The recalled items of a share; the caller has checked that the organisation holds them. */
    public List<MovementObstacle> among(OrganisationId self, SelectionBrandShare share) {
        List<Hull> hulls = share.items().stream()
                .flatMap(items -> hull(self, items).stream())
                .toList();
        List<MovementObstacle> all = new ArrayList<>();
        for (Flagged flag : flagged(share.party().tenant(), hulls)) {
            for (BatchItems some : share.items()) {
                if (some.batch().equals(flag.hull().batch().ref())) {
                    some.ranges().ranges().stream()
                            .flatMap(range ->
                                    flag.span().and(new ItemStateRun.Span(range.first(), range.last())).stream())
                            .map(both -> new MovementObstacle(
                                    MovementRefusalReason.RECALLED,
                                    ItemRangeOrUnit.items(some.batch(), both.first(), both.last()),
                                    flag.words().reason(),
                                    flag.words().remedy()))
                            .forEach(all::add);
                }
            }
        }
        return all;
    }

    /** Whether an item is recalled; the caller has checked that the organisation may see it. */
    boolean isRecalled(IssuedBatch batch, int index) {
        return !flagged(batch.brand(), List.of(new Hull(batch, new ItemStateRun.Span(index, index))))
                .isEmpty();
    }

    private Optional<Hull> hull(OrganisationId self, BatchItems items) {
        ItemStateRun.Span span = new ItemStateRun.Span(
                items.ranges().ranges().get(0).first(), items.ranges().last());
        return accessCheckedCodeResolver.findBatch(self, items.batch()).map(batch -> new Hull(batch, span));
    }

    private List<Flagged> flagged(OrganisationId brand, List<Hull> hulls) {
        return hulls.isEmpty()
                ? List.of()
                : unitOfWork.readDatabaseOf(brand, () -> {
                    List<Flagged> all = new ArrayList<>();
                    for (CertifiedRecall flag : readModelQueries.recallsInForce()) {
                        Words words = words(flag);
                        for (Hull hull : hulls) {
                            spans(flag.target(), hull.batch()).stream()
                                    .flatMap(span -> span.and(hull.span()).stream())
                                    .forEach(span -> all.add(new Flagged(hull, span, words)));
                        }
                    }
                    return merged(all);
                });
    }

    /** Joins recalls with the same words, so that an item is counted once. */
    private static List<Flagged> merged(List<Flagged> all) {
        List<Flagged> sorted = all.stream()
                .sorted(Comparator.comparing((Flagged one) -> one.hull().batch().ref())
                        .thenComparing(one -> one.words().toString())
                        .thenComparing(one -> one.span().first()))
                .toList();
        List<Flagged> merged = new ArrayList<>();
        for (Flagged next : sorted) {
            int end = merged.size() - 1;
            if (end >= 0 && merged.get(end).goesOnWith(next)) {
                merged.set(end, merged.get(end).and(next));
            } else {
                merged.add(next);
            }
        }
        return merged;
    }

    private Words words(CertifiedRecall flag) {
        return chainReferencedDocumentRepository
                .document(flag.doc())
                .map(notice -> new Words(unended(notice.text("reason")), notice.text("remedy")))
                .orElseGet(() -> new Words(flag.reason(), ""));
    }

    /** Removes the final full stop, because the texts of the pages continue the sentence. */
    private static String unended(String words) {
        return words.replaceFirst("[.。\\s]+$", "");
    }

    /** The items of a batch that a recall covers; call it in the brand's database. */
    private List<ItemStateRun.Span> spans(CertifiedRecall.Target target, IssuedBatch batch) {
        ItemStateRun.Span whole = new ItemStateRun.Span(0, batch.batchCount() - 1);
        return switch (target.scope()) {
            case "product" -> target.target().equals(batch.productId()) ? List.of(whole) : List.of();
            case "batch", "items" ->
                target.target().equals(batch.ref())
                        ? List.of(new ItemStateRun.Span(target.first(), Math.min(target.last(), whole.last())))
                        : List.of();
            case "lot" -> spans(readModelQueries.madeIn(target.target()), batch);
            default -> spans(unitRepository.contents(target.target()), batch);
        };
    }

    private static List<ItemStateRun.Span> spans(List<ItemRun> rows, IssuedBatch batch) {
        return rows.stream()
                .filter(row -> row.ref().equals(batch.ref()))
                .map(row -> row.run().span())
                .toList();
    }

    private List<Recalled> held(String party, List<Flagged> flagged) {
        List<Recalled> all = new ArrayList<>();
        for (Flagged flag : flagged) {
            String ref = flag.hull().batch().ref();
            for (ItemStateRun run :
                    readModelQueries.runs(ref, flag.span().first(), flag.span().last())) {
                ItemState state = run.state();
                if (state.custodian().equals(party) || state.addressee().equals(party)) {
                    ItemStateRun.Span both = run.span().and(flag.span()).orElseThrow();
                    boolean here = state.status().equals(ItemState.RELEASED)
                            && state.addressee().isEmpty();
                    all.add(new Recalled(
                            flag.hull().batch().brand(),
                            flag.hull().batch().productId(),
                            ref,
                            both,
                            flag.words(),
                            here ? both.last() - both.first() + 1 : 0));
                }
            }
        }
        return all;
    }
}
