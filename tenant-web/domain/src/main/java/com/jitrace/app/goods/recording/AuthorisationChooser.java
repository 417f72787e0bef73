package com.jitrace.app.goods.recording;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.UnauthorisedRegion;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.RefusalReason;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the authorisation under which a partner acts, and says why none fits. */
@ApplicationScoped
public class AuthorisationChooser {
    static final String NEVER_AUTHORISED = "capture.not-authorised";

    /** The refusals for an authorisation that does not fit, from the worst fit to the best. */
    private static final List<RefusalReason> MISFITS = List.of(
            RefusalReason.AUTH_REVOKED,
            RefusalReason.AUTH_TIME,
            RefusalReason.AUTH_ACT,
            RefusalReason.AUTH_PRODUCT,
            RefusalReason.AUTH_REGION);

    private final ReadModelQueries readModelQueries;
    private final QueryCache cache;
    private final Clock clock;

    @Inject
    AuthorisationChooser(ReadModelQueries readModelQueries, QueryCache cache, Clock clock) {
        this.cache = cache;
        this.readModelQueries = readModelQueries;
        this.clock = clock;
    }

    /** The authorisation that fits best; empty when the party never had one. */
    Optional<CertifiedAuthorisation> best(AuthorisableAct act, Optional<PlaceInput> where, SelectionBrandShare share) {
        RequiredScope scope = new RequiredScope(act, share.products(), where, clock.millis());
        PartyId party = share.party().id();
        return cache.ifPresent(ReadModelQueries.AUTHORISATIONS, List.of())
                .flatMap(all -> authorisation(all, party, scope))
                .filter(cached -> fit(cached, scope) == MISFITS.size())
                .or(() -> authorisation(readModelQueries.authorisations(), party, scope));
    }

    /** Why the validators would refuse this act; empty when this organisation knows no reason. */
    public Optional<MovementRefusal> refusal(
            AuthorisableAct act, Optional<PlaceInput> where, SelectionBrandShare share) {
        return share.own() ? Optional.empty() : refusal(act, where, share.party(), share.products());
    }

    Optional<MovementRefusal> refusal(
            AuthorisableAct act, Optional<PlaceInput> where, Party partner, Set<ProductId> products) {
        return refusal(
                cache.get(
                        ReadModelQueries.AUTHORISATIONS,
                        List.of(),
                        () -> List.copyOf(readModelQueries.authorisations())),
                partner.id(),
                new RequiredScope(act, products, where, clock.millis()));
    }

    static Optional<MovementRefusal> refusal(List<CertifiedAuthorisation> all, PartyId party, RequiredScope scope) {
        Optional<CertifiedAuthorisation> best = authorisation(all, party, scope);
        if (best.isEmpty()) {
            return Optional.of(new MovementRefusal("", NEVER_AUTHORISED));
        }
        int fit = fit(best.get(), scope);
        if (fit == MISFITS.size()) {
            return Optional.empty();
        }
        List<String> allowed = all.stream()
                .filter(auth -> auth.toParty().equals(party) && fit(auth, scope) == fit)
                .flatMap(auth -> auth.regions().stream())
                .distinct()
                .sorted()
                .toList();
        return Optional.of(new MovementRefusal(
                "",
                "refusal." + MISFITS.get(fit).name(),
                Optional.empty(),
                MISFITS.get(fit) == RefusalReason.AUTH_REGION
                        ? Optional.of(new UnauthorisedRegion(
                                scope.where().map(PlaceInput::region).orElse(""), allowed))
                        : Optional.empty()));
    }

    /** What an authorisation has to cover. */
    record RequiredScope(AuthorisableAct act, Set<ProductId> products, Optional<PlaceInput> where, long time) {}

    /** The authorisation that fits best, the newest among equals; empty when the party never had one. */
    static Optional<CertifiedAuthorisation> authorisation(
            List<CertifiedAuthorisation> all, PartyId party, RequiredScope scope) {
        return all.stream()
                .filter(auth -> auth.toParty().equals(party))
                .max(Comparator.comparingInt((CertifiedAuthorisation auth) -> fit(auth, scope))
                        .thenComparingLong(CertifiedAuthorisation::from)
                        .thenComparing(CertifiedAuthorisation::id));
    }

    /** The checks are in the validators' order, so that the reported refusal is that of the best fitting authorisation. */
    private static int fit(CertifiedAuthorisation auth, RequiredScope scope) {
        if (auth.revoked()) {
            return 0;
        } else if (scope.time() < auth.from() || scope.time() > auth.until()) {
            return 1;
        } else if (!auth.acts().contains(scope.act().written())) {
            return 2;
        } else if (!scope.products().stream().allMatch(auth::covers)) {
            return 3;
        }
        return auth.coversRegion(
                        scope.where().map(place -> place.codeUnder(auth)).orElse(""))
                ? MISFITS.size()
                : MISFITS.size() - 1;
    }
}
