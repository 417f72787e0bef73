package com.jitrace.app.web.security;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import java.util.Map;
import java.util.Set;

/** The roles for each console page; a page that is not listed is closed to everyone. */
public final class PageAccess {
    private static final Set<Role> EVERYONE = Set.of(Role.values());
    private static final Set<Role> ALL_BUT_SALESPEOPLE = Role.withoutSalesperson();
    private static final Set<Role> BRAND = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);
    private static final Set<Role> GOODS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR);
    private static final Set<Role> PASSPORT_AUTHORS =
            Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER);
    private static final Set<Role> CHANNELS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR);
    private static final Set<Role> SUPPLIERS = Set.of(Role.SUPPLIER);
    private static final Set<Role> GATE = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK);
    private static final Set<Role> REPORTS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR);
    private static final Set<Role> TEAM =
            Set.of(Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK);
    private static final Set<Role> LOG =
            Set.of(Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR);

    private static final Set<Role> BUILDERS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.CLERK);
    private static final Set<Role> TRACERS =
            Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR);

    private static final Set<Role> NOTICES = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.AUDITOR);

    /** Pages without sign-in. */
    static final Set<String> OPEN = Set.of(
            "/console/signin.xhtml",
            "/console/apply.xhtml",
            "/console/application.xhtml",
            "/console/join.xhtml",
            "/console/password.xhtml",
            "/console/forgot.xhtml",
            "/console/help.xhtml");

    static final Map<String, Set<Role>> PAGES = Map.ofEntries(
            Map.entry("/console/home.xhtml", ALL_BUT_SALESPEOPLE),
            Map.entry("/console/pulse", ALL_BUT_SALESPEOPLE),
            Map.entry("/console/search.xhtml", ALL_BUT_SALESPEOPLE),
            Map.entry("/console/dealers.xhtml", Set.of(Role.SALESPERSON)),
            Map.entry("/console/numbers.xhtml", GOODS),
            Map.entry("/console/flows.xhtml", CHANNELS),
            Map.entry("/console/flows-export", CHANNELS),
            Map.entry("/console/passports.xhtml", PASSPORT_AUTHORS),
            Map.entry("/console/passport.xhtml", PASSPORT_AUTHORS),
            Map.entry("/console/passportkeys.xhtml", Set.of(Role.BRAND_ADMIN)),
            Map.entry("/console/aftersales.xhtml", Set.of(Role.BRAND_ADMIN)),
            Map.entry("/console/service.xhtml", GOODS),
            Map.entry("/console/units.xhtml", GOODS),
            Map.entry("/console/unitlabels.xhtml", GOODS),
            Map.entry("/console/orders.xhtml", GOODS),
            Map.entry(
                    "/console/captures.xhtml",
                    Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/serials.xhtml", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER)),
            Map.entry("/console/routes.xhtml", Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/route.xhtml", Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/attachments.xhtml", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER)),
            Map.entry("/console/lots.xhtml", BRAND),
            Map.entry("/console/pack.xhtml", GOODS),
            Map.entry("/console/tags.xhtml", BRAND),
            Map.entry("/console/sites.xhtml", Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/sell.xhtml", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.CLERK)),
            Map.entry("/console/partners.xhtml", Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR)),
            Map.entry("/console/brands.xhtml", Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/questions.xhtml", Set.of(Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/deliveries.xhtml", SUPPLIERS),
            Map.entry("/console/products.xhtml", BRAND),
            Map.entry("/console/product.xhtml", BRAND),
            Map.entry(
                    "/console/file.xhtml", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/picture", BRAND),
            Map.entry("/console/brand.xhtml", Set.of(Role.BRAND_ADMIN)),
            Map.entry("/console/licence.xhtml", BRAND),
            Map.entry("/console/ownkey.xhtml", Set.of(Role.BRAND_ADMIN)),
            Map.entry("/console/domain.xhtml", Set.of(Role.BRAND_ADMIN)),
            Map.entry("/console/customers.xhtml", Set.of(Role.OPERATOR)),
            Map.entry("/console/customer.xhtml", Set.of(Role.OPERATOR)),
            Map.entry("/console/legal.xhtml", Set.of(Role.OPERATOR)),
            Map.entry("/console/packs.xhtml", BRAND),
            Map.entry("/console/rules.xhtml", BRAND),
            Map.entry("/console/findings.xhtml", BRAND),
            Map.entry(
                    "/console/steps.xhtml", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/thresholds.xhtml", Set.of(Role.BRAND_ADMIN)),
            Map.entry("/console/marks.xhtml", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER)),
            Map.entry("/console/alerts.xhtml", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR)),
            Map.entry("/console/preview", BRAND),
            Map.entry("/console/reports.xhtml", REPORTS),
            Map.entry("/console/disputes.xhtml", Set.of(Role.BRAND_ADMIN)),
            Map.entry("/console/recoveries.xhtml", Set.of(Role.BRAND_ADMIN, Role.OPERATOR)),
            Map.entry("/console/case.xhtml", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR)),
            Map.entry("/console/report-photo", REPORTS),
            Map.entry("/console/codes.xhtml", BRAND),
            Map.entry("/console/designs.xhtml", BRAND),
            Map.entry("/console/print.xhtml", BRAND),
            Map.entry(
                    "/console/printing.xhtml",
                    Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/parts.xhtml", BRAND),
            Map.entry("/console/partfile", TRACERS),
            Map.entry("/console/supplies.xhtml", SUPPLIERS),
            Map.entry("/console/partrecords.xhtml", SUPPLIERS),
            Map.entry("/console/jobs.xhtml", ALL_BUT_SALESPEOPLE),
            Map.entry("/console/tasks.xhtml", GATE),
            Map.entry("/console/features.xhtml", BRAND),
            Map.entry("/console/start.xhtml", BRAND),
            Map.entry("/console/monthly.xhtml", CHANNELS),
            Map.entry("/console/monthly-pdf", CHANNELS),
            Map.entry("/console/zone.xhtml", Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/goods.xhtml", GOODS),
            Map.entry("/console/incoming.xhtml", GOODS),
            Map.entry("/console/transports.xhtml", TRACERS),
            Map.entry(
                    "/console/despatches.xhtml",
                    Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/connections.xhtml", Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry(
                    "/console/import.xhtml",
                    Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER)),
            Map.entry("/console/item.xhtml", GOODS),
            Map.entry("/console/receive.xhtml", GATE),
            Map.entry("/console/aside.xhtml", GATE),
            Map.entry("/console/materials.xhtml", GATE),
            Map.entry("/console/suppliers.xhtml", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR)),
            Map.entry("/console/claim.xhtml", Set.of(Role.SUPPLIER, Role.BRAND_ADMIN, Role.DISTRIBUTOR)),
            Map.entry("/console/gates.xhtml", Set.of(Role.BRAND_ADMIN)),
            Map.entry("/console/assemble.xhtml", BUILDERS),
            Map.entry("/console/bill.xhtml", BRAND),
            Map.entry("/console/trace.xhtml", TRACERS),
            Map.entry("/console/quality.xhtml", NOTICES),
            Map.entry("/console/qualitynotice.xhtml", NOTICES),
            Map.entry("/console/recalls.xhtml", Set.of(Role.BRAND_ADMIN)),
            Map.entry("/console/organisations.xhtml", Set.of(Role.OPERATOR)),
            Map.entry("/console/applications.xhtml", Set.of(Role.OPERATOR)),
            Map.entry("/console/proposals.xhtml", Set.of(Role.OPERATOR)),
            Map.entry("/console/team.xhtml", TEAM),
            Map.entry("/console/leaving.xhtml", Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK)),
            Map.entry("/console/account.xhtml", EVERYONE),
            Map.entry("/console/mail.xhtml", EVERYONE),
            Map.entry("/console/restore.xhtml", ALL_BUT_SALESPEOPLE),
            Map.entry("/console/factors.xhtml", EVERYONE),
            Map.entry("/console/confirm.xhtml", EVERYONE),
            Map.entry("/console/security.xhtml", LOG),
            Map.entry("/console/network.xhtml", Set.of(Role.OPERATOR)),
            Map.entry("/console/platform.xhtml", Set.of(Role.OPERATOR)));

    private PageAccess() {}

    public static boolean allows(String path, SignedInUser who) {
        return PAGES.getOrDefault(path, Set.of()).stream().anyMatch(who::has);
    }
}
