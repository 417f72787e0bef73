package com.jitrace.app.consumer.availability;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Adds to a verdict what it may lack after a restore, and withholds green if that may be a warning. */
@ApplicationScoped
class VerdictRestoreCaveatAdder {
    /** The other states are a warning already, or say nothing of the item. */
    private static final Set<VerdictState> MAY_REASSURE = Set.of(
            VerdictState.MATCH, VerdictState.OPEN, VerdictState.SOLD, VerdictState.OPENED, VerdictState.MISMATCH);

    private volatile List<RestoreDataGap> gaps = List.of();

    private final Databases databases;
    private final RestoreReviews reviews;
    private final ChainGateway chain;
    private final CodeLookup codeLookup;
    private final RestoreGapRepository restoreGapRepository;

    @Inject
    VerdictRestoreCaveatAdder(
            Databases databases,
            RestoreReviews reviews,
            ChainGateway chain,
            CodeLookup codeLookup,
            RestoreGapRepository restoreGapRepository) {
        this.databases = databases;
        this.reviews = reviews;
        this.chain = chain;
        this.codeLookup = codeLookup;
        this.restoreGapRepository = restoreGapRepository;
    }

    void readGaps() {
        gaps = databases.readOnlyControl(restoreGapRepository::newestFirst);
    }

    /** Throws if the brand's database fails. */
    Verdict addTo(Optional<String> gtin, Verdict verdict, Predicate<RestoreDataGap> told) {
        List<RestoreDataGap> chosen = gaps.stream()
                .filter(told)
                .filter(gap -> verdict.item().map(item -> concerns(gap, item)).orElse(true))
                .toList();
        Verdict noted = chosen.stream()
                .flatMap(gap -> gap.noteOn(gtin, verdict).stream())
                .findFirst()
                .map(note -> with(verdict, note))
                .orElse(verdict);
        if (noted.mayLackWarning() || !MAY_REASSURE.contains(verdict.state())) {
            return noted;
        }
        return verdict.item()
                .flatMap(item -> chosen.stream()
                        .filter(gap -> hasLostLot(gap, verdict, item) || isUnreviewed(gap, item))
                        .findFirst())
                .map(gap -> with(noted, gap.note(VerdictWording.WARNINGS_LOST)))
                .orElse(noted);
    }

    private boolean concerns(RestoreDataGap gap, IssuedItem item) {
        return gap.incomplete().contains(item.productId().value())
                || !codeLookup.isOrderedAfter(item, gap.restoredAt());
    }

    /** Marks of stolen goods and copied codes are not on the chain, so only the brand knows which items had one. */
    private boolean isUnreviewed(RestoreDataGap gap, IssuedItem item) {
        return databases.readOnly(item.brand(), () -> reviews.isOpen(gap));
    }

    /** Its expiry is then unknown, and a recall by the lot's name misses it. */
    private boolean hasLostLot(RestoreDataGap gap, Verdict verdict, IssuedItem item) {
        return verdict.standing().lot().isEmpty()
                && gap.hasStepOf(verdict)
                && ChainStateItem.read(chain, item.ref(), Optional.of(item.index()))
                        .filter(ChainStateItem::hasLot)
                        .isPresent();
    }

    private static Verdict with(Verdict verdict, Verdict.Reason note) {
        Verdict noted = verdict.with(verdict.state(), note);
        return noted.state() == VerdictState.MATCH && noted.mayLackWarning()
                ? verdict.with(VerdictState.OPEN, note)
                : noted;
    }
}
