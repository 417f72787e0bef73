package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.ExpectedGoodsReader;
import com.jitrace.app.goods.custody.WholeUnits;
import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Receive;
import com.jitrace.chain.entry.Release;
import com.jitrace.chain.entry.Return;
import com.jitrace.chain.entry.Sell;
import com.jitrace.chain.entry.Ship;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/**
 * Records that items are released, shipped, received, sold and returned. A selection may contain items of several brands: each brand's share is one
 * entry, signed by the party as which this organisation acts for that brand, under the authorisation that fits best. Steps that the validators would
 * certainly refuse are refused before anything is written.
 */
@ApplicationScoped
public class MovingItems {
    private static final String SHIP = "ship";

    /** The clock of a till may be fast. */
    private static final long TILL_AHEAD_MILLIS_MAX = 300_000;

    /** Acts that can move a unit with its contents; all others need the items themselves. */
    private static final Set<String> OF_UNITS = Set.of(SHIP, "receive");

    private final Databases databases;
    private final SelectionResolver resolver;
    private final Recording recording;
    
    private final CurrentUser user;

    @Inject
    private Lots lots;

    @Inject
    private Clock clock;

    @Inject
    private Partners partners;

    @Inject
    private CustodyRule custody;

    @Inject
    private MovementRules rules;

    @Inject
    private ExpectedGoodsReader reader;

    @Inject
    MovingItems(
            Databases databases,
            SelectionResolver resolver,
            Recording recording,
            
            CurrentUser user) {
        this.databases = databases;
        this.resolver = resolver;
        this.recording = recording;
        
        this.user = user;
    }

    /** Marks items as products on the market; their codes were only issued before. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Recorded release(Selection selection, Optional<PlaceInput> where) {
        return record(
                selection,
                "release",
                where,
                (share, details) -> List.of(new Release(share.goods(), Optional.empty(), details)));
    }

    /** The same for the items of one production lot, named by its printed label of up to 40 characters. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Recorded releaseLot(Selection selection, String lot, Optional<PlaceInput> where) {
        SignedIn who = user.required();
        ResolvedSelection resolved = resolver.resolve(who.organisation(), selection);
        if (!resolved.refusals().isEmpty()) {
            return new Recorded.NotRecorded(resolved.refusals());
        }
        if (lot.isBlank() || lot.trim().length() > Lots.LABEL_CHARACTERS_MAX) {
            return refused(lot, "capture.lot-form");
        }
        if (resolved.shares().stream().anyMatch(share -> share.products().size() != 1)) {
            return refused(lot, "capture.lot-one-product");
        }
        List<Refusal> refusals = refusals(who, "release", where, resolved);
        if (!refusals.isEmpty()) {
            return new Recorded.NotRecorded(refusals);
        }
        return databases.of(
                who.organisation(),
                session -> recording.write(
                        session, who, recording.now("release", where), resolved.shares(), (share, details) -> {
                            Lots.Named named = lots.named(
                                    session, share.products().iterator().next(), lot.trim());
                            Release release = new Release(share.goods(), Optional.of(named.id()), details);
                            return named.opening().isPresent()
                                    ? List.of(named.opening().get(), release)
                                    : List.of(release);
                        }));
    }

    /**
     * Ships items, or units with their contents, to a party, which must then receive them. When all items of a case or pallet are named, it is
     * shipped as a whole.
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public Recorded ship(Selection selection, String toParty, Optional<PlaceInput> where) {
        return ship(selection, toParty, where, PartialCase.PIECES);
    }

    /** What to do with a case when only some of its items are named. */
    public enum PartialCase {
        /** Record nothing and name the cases. */
        ASK,
        /** Ship the case with all its contents. */
        WHOLE,
        /** Take the items out of the case. */
        PIECES
    }

    /** The same, with a choice for cases of which only some items are named. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public Recorded ship(Selection selection, String toParty, Optional<PlaceInput> where, PartialCase opened) {
        if (!toParty.matches("[0-9a-f]{32}")) {
            return refused("", "capture.unknown-addressee");
        }
        SignedIn who = user.required();
        ResolvedSelection resolved = resolver.inPortions(who.organisation(), selection);
        List<Refusal> refusals = refusals(who, SHIP, where, resolved);
        if (refusals.isEmpty() && opened == PartialCase.ASK) {
            refusals = custody.partlySelected(who.organisation(), resolved.shares()).stream()
                    .map(BlockedGoods::refusal)
                    .toList();
        }
        if (refusals.isEmpty() && opened == PartialCase.WHOLE) {
refusals = rules.firstRefusals(who.organisation(), Movement.of(SHIP, where, databases.of(who.organisation(), session -> whole(session, resolved.shares()))));
        }
        if (!refusals.isEmpty()) {
            return new Recorded.NotRecorded(refusals);
        }
        if (!resolved.shares().stream().allMatch(share -> partners.mayShip(share.party(), toParty))) {
            return refused("", "partners.not-for-shipping");
        }
        return databases.of(who.organisation(), session -> {
            List<BrandShare> shares = opened == PartialCase.WHOLE ? whole(session, resolved.shares()) : resolved.shares();
            return recording.write(session, who, recording.now(SHIP, where), shares, (share, details) -> List.of(new Ship(share.goods(), toParty, details)));
        });
    }

    private List<BrandShare> whole(Session session, List<BrandShare> shares) {
        return shares.stream()
                .flatMap(share -> reader
                        .read(session, share.items())
                        .map(outlook -> WholeUnits.parts(session, outlook, SHIP, share, true))
                        .orElse(List.of(share))
                        .stream())
                .toList();
    }

    /** Receives goods that were shipped to this organisation. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public Recorded receive(Selection selection, Optional<PlaceInput> where) {
        return record(selection, "receive", where, (share, details) -> List.of(new Receive(share.goods(), details)));
    }

    /** Records the sale of items, or of all in a unit, to consumers; consumers see the city and the region. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Recorded sell(Selection selection, PlaceInput where) {
        return sell(selection, where, clock.millis());
    }

    /** The same for an earlier sale; {@code at} is in milliseconds since 1970. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Recorded sell(Selection selection, PlaceInput where, long at) {
        long now = clock.millis();
        if (at > now + TILL_AHEAD_MILLIS_MAX || !EventTime.isRecent(Math.min(at, now), now)) {
            return refused("at", "capture.time-window");
        }
        return record(
                resolver.asItems(user.required().organisation(), selection),
                new Recording.Event("sell", Optional.of(where), Math.min(at, now)),
                (share, details) -> List.of(new Sell(share.goods(), details)));
    }

    /** Takes back sold items, which can then be sold again. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Recorded takeBack(Selection selection, Optional<PlaceInput> where) {
        return record(selection, "return", where, (share, details) -> List.of(new Return(share.goods(), details)));
    }

    private Recorded record(Selection selection, String act, Optional<PlaceInput> where, Recording.StatementFactory kind) {
        return record(resolver.inPortions(user.required().organisation(), selection), recording.now(act, where), kind);
    }

    private Recorded record(ResolvedSelection resolved, Recording.Event act, Recording.StatementFactory kind) {
        SignedIn who = user.required();
        List<Refusal> refusals = refusals(who, act.name(), act.where(), resolved);
        return refusals.isEmpty()
                ? databases.of(
                        who.organisation(), session -> recording.write(session, who, act, resolved.shares(), kind))
                : new Recorded.NotRecorded(refusals);
    }

    /** Why these items cannot be released now; empty when no obstacle is known. */
    List<Refusal> hindersRelease(Selection selection, Optional<PlaceInput> where) {
        SignedIn who = user.required();
        return refusals(who, "release", where, resolver.resolve(who.organisation(), selection));
    }

    private List<Refusal> refusals(
            SignedIn who, String act, Optional<PlaceInput> where, ResolvedSelection resolved) {
        if (!resolved.refusals().isEmpty()) {
            return resolved.refusals();
        }
        if (!OF_UNITS.contains(act)
                && resolved.shares().stream().anyMatch(share -> share.goods() instanceof Goods.OfUnit)) {
            return List.of(new Refusal("", "capture.no-unit"));
        }
        return rules.firstRefusals(who.organisation(), Movement.of(act, where, resolved.shares()));
    }

    private static Recorded refused(String subject, String code) {
        return new Recorded.NotRecorded(List.of(new Refusal(subject, code)));
    }
}
