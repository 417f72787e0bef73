package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.GoodsEventStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Which parties may act for a brand: gives, checks and revokes authorisations. */
final class AuthorisationRules {
    private AuthorisationRules() {}

    static void grant(EntryContext at, AuthoriseStatement grant) {
        at.fresh(key(grant.auth()));
        at.known("party." + grant.to());
        unless(grant.until() >= at.time(), RefusalReason.FIELD, () -> "ends before the block");
        List<String> products =
                grant.products().stream().filter(p -> !p.equals("*")).toList();
        products.forEach(product -> at.known("product." + product));
        List<CanonicalJson> above =
                grant.parent().map(parent -> above(at, parent)).orElse(List.of());
        unless(
                above.size() < ChainLimits.AUTHORISATION_DEPTH_MAX,
                RefusalReason.FIELD,
                () -> "deeper than " + ChainLimits.AUTHORISATION_DEPTH_MAX);
        mayAuthorise(at, grant.parent());
        if (!above.isEmpty()) {
            within(grant, above.get(0));
        }
        String brand =
                above.isEmpty() ? at.author() : above.get(above.size() - 1).text("by");
        for (String product : products) {
            unless(
                    at.known("product." + product).text("brand").equals(brand),
                    RefusalReason.NOT_AUTHORISED,
                    () -> "product " + product + " is not the brand's");
        }
        at.state().put(key(grant.auth()), value(at, grant));
    }

    /** Refuses unless the author is a brand, or names an authorisation of its own that lets it authorise others. */
    static void mayAuthorise(EntryContext at, Optional<String> auth) {
        if (auth.isPresent()) {
            inForce(at, above(at, auth.get()), AuthorisableAct.AUTHORISE);
        } else {
            unless(
                    at.known("party." + at.author()).text("kind").equals("brand"),
                    RefusalReason.NOT_AUTHORISED,
                    () -> "only a brand authorises without a parent");
        }
    }

    private static CanonicalJson value(EntryContext at, AuthoriseStatement grant) {
        return CanonicalJson.EMPTY
                .with(
                        "acts",
                        grant.acts().stream().map(AuthorisableAct::written).toList())
                .with("by", at.author())
                .with("from", grant.from())
                .withText("parent", grant.parent())
                .with("products", grant.products())
                .with("regions", grant.regions())
                .with("to", grant.to())
                .with("until", grant.until());
    }

    /** Refuses an authorisation that allows more than its parent does. */
    private static void within(AuthoriseStatement grant, CanonicalJson parent) {
        unless(
                grant.from() >= parent.whole("from") && grant.until() <= parent.whole("until"),
                RefusalReason.AUTH_TIME,
                () -> "time beyond the parent's");
        unless(
                parent.texts("acts")
                        .containsAll(grant.acts().stream()
                                .map(AuthorisableAct::written)
                                .toList()),
                RefusalReason.AUTH_ACT,
                () -> "acts beyond the parent's");
        unless(
                grant.products().stream().allMatch(p -> coversProduct(parent, p)),
                RefusalReason.AUTH_PRODUCT,
                () -> "products beyond the parent's");
        unless(
                grant.regions().stream().allMatch(r -> coversRegion(parent, r)),
                RefusalReason.AUTH_REGION,
                () -> "regions beyond the parent's");
    }

    static void revoke(EntryContext at, RevokeAuthorisationStatement revoke) {
        String key = key(revoke.auth());
        CanonicalJson auth = at.known(key);
        List<CanonicalJson> chain = above(at, revoke.auth());
        if (!auth.text("by").equals(at.author())) {
            at.onlyBrand(chain.get(chain.size() - 1).text("by"), key);
        }
        unless(auth.get("revoked").isEmpty(), RefusalReason.STATE, () -> key + " is revoked already");
        at.state().put(key, auth.with("revoked", at.time()));
    }

    /** Refuses unless the author may do this with these products at this place: as their brand, or under the authorisation that the event names. */
    static void allow(EntryContext at, GoodsEventStatement event, Set<String> products) {
        allow(at, event.details().auth(), event.act(), products, event.details().place());
    }

    /**
     * The same for products of several brands: the author's own products need no authorisation; the one that the event names must cover all others.
     */
    static void allowForeign(EntryContext at, GoodsEventStatement event, Set<String> products) {
        Set<String> foreign = products.stream()
                .filter(p -> !at.known("product." + p).text("brand").equals(at.author()))
                .collect(Collectors.toSet());
        allow(at, event, event.details().auth().isEmpty() ? products : foreign);
    }

    static void allow(
            EntryContext at,
            Optional<String> auth,
            AuthorisableAct act,
            Set<String> products,
            Optional<EventPlace> place) {
        if (auth.isEmpty()) {
            for (String product : products) {
                at.onlyBrand(at.known("product." + product).text("brand"), "product " + product);
            }
            return;
        }
        List<CanonicalJson> chain = above(at, auth.get());
        inForce(at, chain, act);
        CanonicalJson own = chain.get(0);
        String brand = chain.get(chain.size() - 1).text("by");
        for (String product : products) {
            unless(
                    coversProduct(own, product)
                            && at.known("product." + product).text("brand").equals(brand),
                    RefusalReason.AUTH_PRODUCT,
                    () -> "product " + product);
        }
        if (!own.texts("regions").contains("*")) {
            unless(place.isPresent(), RefusalReason.AUTH_REGION, () -> "no region declared");
            place.ifPresent(p ->
                    unless(coversRegion(own, p.region()), RefusalReason.AUTH_REGION, () -> "region " + p.region()));
        }
    }

    /** The authorisation and its parents; the last one was given by the brand. */
    private static List<CanonicalJson> above(EntryContext at, String id) {
        List<CanonicalJson> chain = new ArrayList<>();
        Optional<String> next = Optional.of(id);
        while (next.isPresent()) {
            CanonicalJson auth = at.known(key(next.get()));
            chain.add(auth);
            next = auth.optionalText("parent");
        }
        return chain;
    }

    /** Refuses unless the first authorisation is the author's and allows the act, and all of them are in force at the block. */
    private static void inForce(EntryContext at, List<CanonicalJson> chain, AuthorisableAct act) {
        CanonicalJson own = chain.get(0);
        unless(
                own.text("to").equals(at.author()),
                RefusalReason.NOT_AUTHORISED,
                () -> "the authorisation names another party");
        for (CanonicalJson auth : chain) {
            unless(
                    auth.get("revoked").isEmpty(),
                    RefusalReason.AUTH_REVOKED,
                    () -> "an authorisation of party " + auth.text("by") + " was taken back");
        }
        for (CanonicalJson auth : chain) {
            unless(
                    auth.whole("from") <= at.time() && at.time() <= auth.whole("until"),
                    RefusalReason.AUTH_TIME,
                    () -> "an authorisation of party " + auth.text("by") + " is not in force");
        }
        unless(own.texts("acts").contains(act.written()), RefusalReason.AUTH_ACT, () -> act.written());
    }

    private static String key(String auth) {
        return "auth." + auth;
    }

    private static boolean coversProduct(CanonicalJson auth, String product) {
        List<String> products = auth.texts("products");
        return products.contains("*") || products.contains(product);
    }

    /** "*" covers everything, a country covers its regions, a region covers itself. */
    private static boolean coversRegion(CanonicalJson auth, String area) {
        return auth.texts("regions").stream()
                .anyMatch(r -> r.equals("*") || r.equals(area) || r.length() == 2 && area.startsWith(r + "-"));
    }
}
