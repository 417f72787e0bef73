package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Requests recalls of a product, a batch of codes, items of a batch, a production lot, a case or a pallet, and the lifting of recalls. One
 * administrator sees the effect and makes the request, another one decides; only then is it sent to the chain.
 */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class RecallService {
    public sealed interface Asking permits Asked, NotAsked {}

    /** The request waits for another administrator. */
    public record Asked(String approvalId, RecallImpact effect) implements Asking {}

    /**
     * No request was made.
     *
     * @param code key of the text that says why
     */
    public record NotAsked(String code) implements Asking, Together {}

    /** Result of a request for several recalls at once. */
    sealed interface Together permits AskedTogether, NotAsked {}

    /** The requests wait for another administrator, who decides on each. */
    record AskedTogether(List<String> approvalIds) implements Together {}

    static final String BRAND_PARTY = "brandParty";
    static final String SCOPE = "scope";
    static final String FURTHER_SCOPES = "furtherScopes";
    static final String NOTICE = "notice";

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final RecalledGoodsNames recalledGoodsNames;
    private final RecallRequestWriter recallRequestWriter;
    private final RecallQueries recallQueries;
    private final UnitRepository unitRepository;
    private final PartQueries partQueries;
    private final LotRepository lotRepository;
    private final TraceService traceService;
    private final PartnerUnitFinder partnerUnitFinder;
    private final RecallScopeResolver recallScopeResolver;

    @Inject
    RecallService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            RecalledGoodsNames recalledGoodsNames,
            RecallRequestWriter recallRequestWriter,
            RecallQueries recallQueries,
            UnitRepository unitRepository,
            PartQueries partQueries,
            LotRepository lotRepository,
            TraceService traceService,
            PartnerUnitFinder partnerUnitFinder,
            RecallScopeResolver recallScopeResolver) {
        this.partnerUnitFinder = partnerUnitFinder;
        this.recallScopeResolver = recallScopeResolver;
        this.traceService = traceService;
        this.lotRepository = lotRepository;
        this.partQueries = partQueries;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.recalledGoodsNames = recalledGoodsNames;
        this.recallRequestWriter = recallRequestWriter;
        this.recallQueries = recallQueries;
        this.unitRepository = unitRepository;
    }

    /** The effect that a recall with these scopes would have now; empty when this brand has no such goods on the chain. */
    public Optional<RecallImpact> simulate(List<RecallScope> scopes) {
        return unitOfWork.inTransaction(
                () -> new RecallAffectedItemFinder(recallQueries, unitRepository, readModelQueries).of(scopes));
    }

    /**
     * The production lots with this label, or all that is or was in the case or pallet with this SSCC or id; none when there is no such thing.
     *
     * @param product keeps to the lot of this product
     */
    public List<RecallScope> named(String lotOrUnit, Optional<ProductId> product) {
        List<RecallScope> own = unitOfWork.inTransaction(() -> recalledGoodsNames.named(lotOrUnit.trim(), product));
        if (!own.isEmpty()) {
            return own;
        }
        return partnerUnitFinder.withSscc(unitOfWork.user().organisation(), lotOrUnit.trim()).stream()
                .flatMap(unit -> unitOfWork.inTransaction(() -> recallScopeResolver.ofUnit(unit)).stream())
                .toList();
    }

    /** Whether a number without a product leaves open whose lot is to be recalled, because several makers use it. */
    public boolean isAmbiguous(String lot, Optional<ProductId> product) {
        return product.isEmpty() && !lot.isBlank() && !traceService.choices(lot).isEmpty();
    }

    /** Of the scopes that {@link #named} gave, what has to be lifted to end their recall. */
    public List<RecallScope> toLift(List<RecallScope> named) {
        return unitOfWork.inTransaction(() -> RecallScopeResolver.toLift(
                named,
                recallQueries.ownRecalls().stream()
                        .flatMap(recall -> recall.inForce().stream())
                        .toList()));
    }

    /** The GTIN of a product, with which its recall is confirmed; empty when this brand has no such product. */
    public Optional<String> gtin(ProductId product) {
        return unitOfWork.inTransaction(() -> recalledGoodsNames.gtin(product));
    }

    /** Requests one recall of all these scopes; it is called after the first. */
    public Asking ask(List<RecallScope> scopes, RecallNotice notice) {
        return simulate(scopes)
                .flatMap(effect -> whyEmpty(scopes, effect))
                .<Asking>map(NotAsked::new)
                .orElseGet(() -> ask("recall", scopes, () -> recallRequestWriter.words(notice)));
    }

    /** The key of the text with the likely reason, if a recall with this effect would reach neither items nor counted pieces. */
    public Optional<String> whyEmpty(List<RecallScope> scopes, RecallImpact effect) {
        if (effect.items() > 0
                || unitOfWork.inTransaction(
                        () -> scopes.stream().flatMap(this::lotIds).anyMatch(partQueries::hasGoods))) {
            return Optional.empty();
        }
        return Optional.of(
                scopes.getFirst() instanceof RecallScope.OfLot ? "recall.empty-lot" : "recall.empty-product");
    }

    private Stream<String> lotIds(RecallScope scope) {
        return switch (scope) {
            case RecallScope.OfLot lot -> Stream.of(lot.lot());
            case RecallScope.OfProduct product ->
                lotRepository.of(new ProductId(product.product())).stream().map(ProductionLot::id);
            default -> Stream.empty();
        };
    }

    /** Requests recalls for all these scopes and runs the occasion's own writes, all in one transaction. */
    Together askTogether(List<RecallScope> scopes, RecallNotice notice, AssemblyRecallService.Occasion occasion) {
        SignedInUser who = unitOfWork.user();
        PartyId party = organisationDirectory.brandParty(who.organisation());
        return databases.inTransaction(who.organisation(), () -> {
            Optional<String> refused = occasion.refuse();
            if (refused.isPresent()) {
                return new NotAsked(refused.get());
            }
            RecallAffectedItemFinder reach =
                    new RecallAffectedItemFinder(recallQueries, unitRepository, readModelQueries);
            List<RecallImpact> effects =
                    scopes.stream().flatMap(scope -> reach.of(scope).stream()).toList();
            if (effects.size() < scopes.size()) {
                return new NotAsked("recall.unknown-goods");
            }
            CanonicalJson words = recallRequestWriter.words(notice);
            List<String> approvals = IntStream.range(0, scopes.size())
                    .mapToObj(i -> recallRequestWriter.ask(
                            "recall", scopes.get(i), content(words, party, effects.get(i), scopes.get(i))))
                    .toList();
            occasion.asked(approvals);
            return new AskedTogether(approvals);
        });
    }

    private static CanonicalJson content(CanonicalJson words, PartyId party, RecallImpact effect, RecallScope scope) {
        return words.with(BRAND_PARTY, party.value())
                .with("items", effect.items())
                .with(SCOPE, RecallScope.write(scope));
    }

    /** Requests the lifting of a recall. */
    public Asking askToLift(List<RecallScope> scopes) {
        return ask("recall.lift", scopes, () -> CanonicalJson.EMPTY);
    }

    private Asking ask(String kind, List<RecallScope> scopes, Supplier<CanonicalJson> words) {
        SignedInUser who = unitOfWork.user();
        PartyId party = organisationDirectory.brandParty(who.organisation());
        return databases.inTransaction(who.organisation(), () -> {
            Optional<RecallImpact> effect =
                    new RecallAffectedItemFinder(recallQueries, unitRepository, readModelQueries).of(scopes);
            if (effect.isEmpty()) {
                return new NotAsked("recall.unknown-goods");
            }
            CanonicalJson content = content(words.get(), party, effect.get(), scopes.getFirst());
            if (scopes.size() > 1) {
                content = content.with(
                        FURTHER_SCOPES,
                        new Json.Array(scopes.stream()
                                .skip(1)
                                .<Json>map(RecallScope::write)
                                .toList()));
            }
            return new Asked(recallRequestWriter.ask(kind, scopes.getFirst(), content), effect.get());
        });
    }

    /**
     * A recall on the chain.
     *
     * @param id its index in the log
     * @param scope the goods for which it is in force, or was if it is lifted
     */
    public record Published(
            long id,
            RecallScope scope,
            String subject,
            List<String> products,
            Optional<RecallNotice> notice,
            long at,
            boolean lifted) {}

    /** @param kind recall or recall.lift */
    public record Requested(String kind, String subject, List<String> products, String by, long at) {}

    /** The requests for a recall, or for its end, that wait for a second administrator; newest first. */
    public List<Requested> waiting() {
        return recallRequestWriter.waiting();
    }

    /** The brand's recalls, newest first. */
    public List<Published> published() {
        return unitOfWork.inTransaction(() -> recallQueries.ownRecalls().reversed().stream()
                .map(recall -> published(recall))
                .toList());
    }

    /** The recalls in force that name the same goods as one of these scopes, so that lifting it would end them, or some of their items. */
    public List<Published> inForceFor(List<RecallScope> scopes) {
        return published().stream()
                .filter(recall ->
                        !recall.lifted() && scopes.stream().anyMatch(scope -> nameTheSame(scope, recall.scope())))
                .toList();
    }

    private static boolean nameTheSame(RecallScope one, RecallScope other) {
        return one instanceof RecallScope.OfItems some && other instanceof RecallScope.OfItems more
                ? !ItemSet.ofItems(some.items())
                        .and(ItemSet.ofItems(more.items()))
                        .isEmpty()
                : one.equals(other);
    }

    private Published published(BrandRecall recall) {
        List<CertifiedRecall> flags = recall.original();
        List<CertifiedRecall> inForce = recall.inForce();
        RecallScope scope = RecalledGoodsNames.scope(inForce.isEmpty() ? flags : inForce);
        return new Published(
                flags.getFirst().leafIndex(),
                scope,
                recalledGoodsNames.subject(scope),
                recallQueries.names(List.of(scope)),
                recallRequestWriter.notice(flags.getFirst().doc()),
                flags.getFirst().blockTime(),
                inForce.isEmpty());
    }
}
