package com.jitrace.chain.entry;

import java.util.List;
import java.util.Optional;

/**
 * A brand, or a party with an authorisation that allows it, authorises a party to act.
 *
 * @param products product ids, sorted, or "*" alone: every product of the brand
 * @param regions ISO 3166-2 regions or whole countries, sorted, or "*" alone: everywhere
 * @param parent the authorisation the author acts under; absent only if the author is the brand
 */
public record AuthoriseStatement(
        String auth,
        String to,
        List<String> products,
        List<String> regions,
        List<AuthorisableAct> acts,
        long from,
        long until,
        Optional<String> parent)
        implements PartyMasterDataStatement {
    static final String TYPE = "authorise";

    public AuthoriseStatement {
        ValueFormatChecks.id(auth);
        ValueFormatChecks.id(to);
        products.forEach(ValueFormatChecks::productOrAll);
        products = scope("products", products);
        regions.forEach(ValueFormatChecks::area);
        regions = scope("regions", regions);
        acts = AuthorisableAct.sorted(acts);
        ValueFormatChecks.between("from", from, 0, ChainLimits.NUMBER_MAX);
        ValueFormatChecks.between("until", until, from, ChainLimits.NUMBER_MAX);
        parent.ifPresent(ValueFormatChecks::id);
        if (acts.isEmpty()) {
            throw MalformedStatementException.form("no acts");
        }
    }

    private static List<String> scope(String name, List<String> values) {
        if (values.isEmpty() || values.contains("*") && values.size() > 1) {
            throw MalformedStatementException.form(name + " is empty, or * does not stand alone");
        }
        return ValueFormatChecks.ascending(name, values);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY
                .with("acts", acts.stream().map(AuthorisableAct::written).toList())
                .with("auth", auth)
                .with("from", from)
                .withText("parent", parent)
                .with("products", products)
                .with("regions", regions)
                .with("to", to)
                .with("until", until);
    }

    static AuthoriseStatement read(JsonFieldReader f) {
        return new AuthoriseStatement(
                f.id("auth"),
                f.id("to"),
                f.texts("products", ValueFormatChecks::productOrAll),
                f.texts("regions", ValueFormatChecks::area),
                f.texts("acts", t -> t).stream().map(AuthorisableAct::read).toList(),
                f.time("from"),
                f.time("until"),
                f.optional("parent", ValueFormatChecks::id));
    }
}
