package com.jitrace.app.insight.stock;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.feature.UsedFeatureQueries;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Set;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/** What the signed-in person's organisation works with, which decides what the console offers; read once in a request. */
@RequestScoped
public class OrganisationFeaturesInUseQueries {
    /**
     * @param parts whether it has part numbers, bills of material, gates, suppliers, or a hold, which is lifted on a page for parts
     * @param admits whether it is a partner that may admit partners, or could once
     * @param shop whether the person works at an open shop
     * @param orders whether an online shop has sent it orders
     * @param forBrands false for the administrator of a brand that works for no other
     * @param releases whether it is a contract manufacturer, or has one
     */
    public record Profile(
            boolean parts,
            boolean admits,
            boolean shop,
            boolean orders,
            boolean forBrands,
            boolean releases,
            ZoneId zone,
            Set<OptionalBrandFeature> used) {
        public static final Profile PLAIN =
                new Profile(false, false, false, false, false, false, ZoneOffset.UTC, Set.of());

        public Profile withParts() {
            return new Profile(true, admits, shop, orders, forBrands, releases, zone, used);
        }
    }

    private static final String QUERY = """
            SELECT EXISTS (SELECT 1 FROM part_number) OR EXISTS (SELECT 1 FROM bill_of_material) OR EXISTS (SELECT 1 FROM receiving_gate)
            OR EXISTS (SELECT 1 FROM part_hold WHERE lifted_at = 0) OR ? AS parts,
            ? AS admits, EXISTS (SELECT 1 FROM site_staff WHERE account_id = ?) AS shop,
            COALESCE((SELECT zone FROM console_zone WHERE zone <> ''), 'UTC') AS zone, EXISTS (SELECT 1 FROM shop_order) AS orders, ? AS releases""";

    private final Databases databases;
    private final SiteFinder siteFinder;
    private final CurrentUser user;
    private @Nullable Profile profile;
    private final UsedFeatureQueries usedFeatureQueries;
    private final Session session;
    private final OrganisationRepository organisationRepository;

    @Inject
    OrganisationFeaturesInUseQueries(
            Databases databases,
            SiteFinder siteFinder,
            CurrentUser user,
            UsedFeatureQueries usedFeatureQueries,
            Session session,
            OrganisationRepository organisationRepository) {
        this.usedFeatureQueries = usedFeatureQueries;
        this.databases = databases;
        this.siteFinder = siteFinder;
        this.user = user;
        this.session = session;
        this.organisationRepository = organisationRepository;
    }

    public Profile profile() {
        if (profile == null && user.who().isPresent()) {
            SignedInUser who = user.required();
            Profile read = databases.inTransaction(
                    who.organisation(),
                    () -> Sql.of(
                                    QUERY,
                                    ReadModelQueries.anySupplierAuthorisation(),
                                    ReadModelQueries.anyAuthorisationFor("authorise"),
                                    who.accountId(),
                                    ReadModelQueries.anyAuthorisationFor("release"))
                            .list(
                                    session,
                                    row -> new Profile(
                                            row.getBoolean("parts"),
                                            row.getBoolean("admits"),
                                            row.getBoolean("shop"),
                                            row.getBoolean("orders"),
                                            true,
                                            row.getBoolean("releases"),
                                            ZoneId.of(row.getString("zone")),
                                            usedFeatureQueries.in()))
                            .getFirst());
            profile = new Profile(
                    read.parts(),
                    read.admits(),
                    read.shop() && siteFinder.of(who).filter(Site::sells).isPresent(),
                    read.orders(),
                    !who.has(Role.BRAND_ADMIN)
                            || databases.readOnlyControl(
                                    () -> organisationRepository.worksForOthers(who.organisation())),
                    read.releases(),
                    read.zone(),
                    read.used());
        }
        return Objects.requireNonNullElse(profile, Profile.PLAIN);
    }
}
