package com.jitrace.acceptance;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a test class a brand of its own on the shared product, with three products and an authorised partner, all made by REST:
 *
 * <pre>{@code @RegisterExtension static final FreshBrand site = new FreshBrand();}</pre>
 *
 * The operators are shared, so a class leaves no proposal and no request for a partner open.
 */
public final class FreshBrand extends SharedSite {
    /** No brand has an item in these states. */
    private static final Set<String> NOBODYS = Set.of("UNKNOWN", "MISTYPED");

    private final boolean withItems;
    private @Nullable AdmittedBrand brand;
    private @Nullable Team partner;
    private @Nullable SampleItems items;

    public FreshBrand() {
        this(false);
    }

    private FreshBrand(boolean withItems) {
        this.withItems = withItems;
    }

    /** Also with an {@link #item} in each state, like the demo. */
    public static FreshBrand withItems() {
        return new FreshBrand(true);
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, SQLException {
        super.beforeAll(context);
        brand = AdmittedBrand.admit(this, "Domaine du Moulin");
        partner = brand.bringPartner("Nordlicht Handel");
        SampleCatalogue.describe(this);
        SampleCatalogue.authorise(this);
        awaitProjected();
        if (withItems) {
            items = new SampleItems(this);
        }
    }

    public AdmittedBrand brand() {
        return Objects.requireNonNull(brand);
    }

    public Team partner() {
        return Objects.requireNonNull(partner);
    }

    public String brandName() {
        return brand().team().name();
    }

    public String partnerName() {
        return partner().name();
    }

    /** See {@link AdmittedBrand#gtin}; the three products have the numbers 1 to 3. */
    public String gtin(int number) {
        return brand().gtin(number);
    }

    @Override
    public void awaitProjected() {
        partner().catchUpWith(brand().team());
        brand().team().catchUpWith(partner());
    }

    /** Empty for the operators. */
    private Optional<Team> team(String role) {
        return switch (role) {
            case "operator", "operator-2" -> Optional.empty();
            case "distributor", "supplier", "clerk" -> Optional.of(partner());
            default -> Optional.of(brand().team());
        };
    }

    @Override
    public String user(String role) {
        return team(role).map(team -> team.user(role)).orElseGet(() -> super.user(role));
    }

    @Override
    public String password(String role) {
        return team(role).isPresent() ? Team.PASSWORD : super.password(role);
    }

    @Override
    public String apiKey(String role) {
        return team(role).map(team -> team.apiKey(role)).orElseGet(() -> super.apiKey(role));
    }

    @Override
    public String item(String state) {
        return NOBODYS.contains(state)
                ? super.item(state)
                : Objects.requireNonNull(items, "use FreshBrand.withItems()").link(state);
    }
}
