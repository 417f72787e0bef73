package com.jitrace.app.web.console.layout;

import com.jitrace.app.insight.stock.OrganisationFeaturesInUseQueries;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.web.security.PageAccess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The entries of the navigation for a person's roles. {@link PageAccess} decides what may be opened. */
final class Menu {
    static final int ENTRIES_MAX = 7;

    /** An entry leads to its first page; its pages are the links under the title. */
    record Section(String name, String icon, List<String> pages) {
        Section(String name, String icon, String... pages) {
            this(name, icon, List.of(pages));
        }
    }

    private static final Section TODAY = new Section("today", "home", "home", "numbers");
    private static final Section TRACE = new Section("trace", "turn", "trace");
    private static final Section SETTINGS = new Section(
            "settings",
            "gear",
            "team",
            "brand",
            "domain",
            "legal",
            "packs",
            "rules",
            "thresholds",
            "gates",
            "connections",
            "routes",
            "zone",
            "security",
            "account");

    private static final Set<String> FOR_PARTS =
            Set.of("parts", "bill", "materials", "suppliers", "receive", "aside", "assemble", "gates", "quality");

    /** A brand's people get these tabs with the first use of their feature. */
    private static final Map<String, OptionalBrandFeature> AFTER_FIRST_USE = Map.ofEntries(
            Map.entry("lots", OptionalBrandFeature.LOTS),
            Map.entry("attachments", OptionalBrandFeature.ATTACHMENTS),
            Map.entry("passports", OptionalBrandFeature.PASSPORTS),
            Map.entry("aftersales", OptionalBrandFeature.AFTER_SALES),
            Map.entry("service", OptionalBrandFeature.SERVICE_BOOK),
            Map.entry("printing", OptionalBrandFeature.PRINT_ORDERS),
            Map.entry("tags", OptionalBrandFeature.TAGS),
            Map.entry("ownkey", OptionalBrandFeature.OWN_KEY),
            Map.entry("units", OptionalBrandFeature.UNITS),
            Map.entry("pack", OptionalBrandFeature.UNITS),
            Map.entry("incoming", OptionalBrandFeature.SHIPMENTS),
            Map.entry("trace", OptionalBrandFeature.SHIPMENTS),
            Map.entry("despatches", OptionalBrandFeature.DESPATCHES),
            Map.entry("transports", OptionalBrandFeature.TRANSPORTS),
            Map.entry("sites", OptionalBrandFeature.SITES),
            Map.entry("marks", OptionalBrandFeature.MARKS),
            Map.entry("recoveries", OptionalBrandFeature.RECOVERIES),
            Map.entry("disputes", OptionalBrandFeature.DISPUTES),
            Map.entry("quality", OptionalBrandFeature.QUALITY_NOTICES),
            Map.entry("packs", OptionalBrandFeature.PACKS),
            Map.entry("rules", OptionalBrandFeature.PACKS),
            Map.entry("thresholds", OptionalBrandFeature.THRESHOLDS),
            Map.entry("routes", OptionalBrandFeature.ROUTES));

    /** A brand's people find these under their own name in the top bar. */
    private static final Set<String> IN_THE_TOP_BAR = Set.of("account", "security");

    /** These are offered before a brand has parts; its other pages for parts need a part number first. */
    private static final Set<String> BEFORE_PARTS = Set.of("parts", "bill", "quality");

    private Menu() {}

    private static boolean isOfBrand(SignedInUser who) {
        return who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER);
    }

    /** Whether a page that is of use has a tab yet. Work for another brand is in that brand's database, so its pages always have one. */
    private static boolean hasTab(String page, SignedInUser who, OrganisationFeaturesInUseQueries.Profile trade) {
        if (!isOfBrand(who)) {
            return true;
        }
        if (isForParts(page) && trade.parts()) {
            return true;
        }
        OptionalBrandFeature feature = AFTER_FIRST_USE.get(page);
        if (feature == null) {
            return !isForParts(page) && !IN_THE_TOP_BAR.contains(page);
        }
        return trade.used().contains(feature)
                || Stream.of(Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK)
                        .filter(who::has)
                        .flatMap(role -> of(role).stream())
                        .anyMatch(section -> section.pages().contains(page));
    }

    static boolean isForParts(String page) {
        return FOR_PARTS.contains(page);
    }

    /** Whether the page is of use in this person's trade. One that is not can still be opened. */
    private static boolean isOfUse(String page, SignedInUser who, OrganisationFeaturesInUseQueries.Profile trade) {
        boolean brandOrShop =
                who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER) || (trade.shop() && !who.has(Role.SUPPLIER));
        return switch (page) {
            case "orders" -> trade.orders();
            case "sell" -> trade.shop();
            case "brands" -> trade.forBrands();
            case "pack" -> who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER) || trade.releases();
            case "partners" -> who.has(Role.BRAND_ADMIN) || trade.admits();
            default ->
                trade.parts() || !brandOrShop || !isForParts(page) || (isOfBrand(who) && BEFORE_PARTS.contains(page));
        };
    }

    private static List<Section> of(Role role) {
        return switch (role) {
            case BRAND_ADMIN, BRAND_USER ->
                List.of(
                        new Section("overview", "home", "home", "numbers", "flows", "monthly"),
                        new Section(
                                "alerts", "bell", "tasks", "alerts", "reports", "disputes", "recoveries", "quality"),
                        new Section(
                                "products",
                                "box",
                                "products",
                                "lots",
                                "attachments",
                                "passports",
                                "aftersales",
                                "service",
                                "parts",
                                "bill",
                                "materials",
                                "suppliers"),
                        new Section("codes", "code", "codes", "designs", "printing", "tags", "licence", "ownkey"),
                        new Section(
                                "goods",
                                "truck",
                                "goods",
                                "units",
                                "pack",
                                "incoming",
                                "despatches",
                                "transports",
                                "sites",
                                "sell",
                                "orders",
                                "receive",
                                "aside",
                                "assemble",
                                "trace",
                                "marks",
                                "recalls"),
                        new Section(
                                "partners",
                                "people",
                                "partners",
                                "brands",
                                "supplies",
                                "partrecords",
                                "deliveries",
                                "questions"));
            case DISTRIBUTOR ->
                List.of(
                        TODAY,
                        new Section(
                                "goods",
                                "truck",
                                "goods",
                                "units",
                                "pack",
                                "incoming",
                                "despatches",
                                "transports",
                                "sites",
                                "sell",
                                "orders",
                                "trace"),
                        new Section("brands", "people", "brands", "partners", "service", "printing"),
                        new Section("questions", "say", "questions"));
            case SUPPLIER ->
                List.of(
                        TODAY,
                        new Section(
                                "parts",
                                "part",
                                "supplies",
                                "partrecords",
                                "attachments",
                                "assemble",
                                "trace",
                                "brands"),
                        new Section(
                                "deliveries", "truck", "deliveries", "despatches", "transports", "sites", "printing"),
                        new Section("notices", "bell", "quality", "questions"));
            case CLERK ->
                List.of(
                        new Section("till", "cam", "sell"),
                        new Section("receive", "cam", "receive", "aside", "tasks"),
                        new Section("assemble", "tool", "assemble", "materials"),
                        TRACE,
                        TODAY);
            case OPERATOR ->
                List.of(
                        TODAY,
                        new Section("applications", "file", "applications", "proposals"),
                        new Section("organisations", "people", "organisations", "customers", "reports", "recoveries"),
                        new Section("network", "twin", "network", "platform"),
                        new Section("jobs", "work", "jobs"));
            case SALESPERSON -> List.of(new Section("dealers", "people", "dealers"));
            case AUDITOR ->
                List.of(
                        new Section("search", "find", "search"),
                        TRACE,
                        new Section("reports", "say", "reports", "alerts", "flows", "monthly", "quality", "suppliers"),
                        new Section("log", "lock", "security"));
        };
    }

    static List<Section> of(SignedInUser who, OrganisationFeaturesInUseQueries.Profile trade) {
        return at("", who, trade);
    }

    /** The menu around an open page, which always has its tab. */
    static List<Section> at(String open, SignedInUser who, OrganisationFeaturesInUseQueries.Profile trade) {
        return sections(who, trade, page -> page.equals(open) || hasTab(page, who, trade));
    }

    /** The pages that this person can use and that have no tab. */
    static List<Section> withoutTabs(SignedInUser who, OrganisationFeaturesInUseQueries.Profile trade) {
        return sections(who, trade, page -> !hasTab(page, who, trade));
    }

    /** Each page once. Settings come last; what is too much before them goes behind "More". */
    private static List<Section> sections(
            SignedInUser who, OrganisationFeaturesInUseQueries.Profile trade, Predicate<String> wanted) {
        Set<String> placed = new HashSet<>();
        List<Section> all = new ArrayList<>();
        for (Section section : Stream.concat(
                        who.roles().stream().sorted().flatMap(role -> of(role).stream()), Stream.of(SETTINGS))
                .toList()) {
            List<String> pages = section.pages().stream()
                    .filter(page -> PageAccess.allows(address(page), who)
                            && isOfUse(page, who, trade)
                            && wanted.test(page)
                            && !placed.contains(page))
                    .toList();
            if (placed.addAll(pages)) {
                all.add(new Section(section.name(), section.icon(), pages));
            }
        }
        if (all.size() > ENTRIES_MAX) {
            List<Section> surplus = all.subList(ENTRIES_MAX - 2, all.size() - 1);
            Section more = new Section(
                    "more",
                    "menu",
                    surplus.stream().flatMap(one -> one.pages().stream()).toList());
            surplus.clear();
            surplus.add(more);
        }
        return all;
    }

    /** The address of the page that this person sees first. */
    static String start(SignedInUser who, OrganisationFeaturesInUseQueries.Profile trade) {
        if (who.has(Role.BRAND_ADMIN) && !trade.forBrands() && !trade.used().contains(OptionalBrandFeature.PRODUCTS)) {
            return address("start");
        }
        return address(of(who, trade).getFirst().pages().getFirst());
    }

    static String address(String page) {
        return "/console/" + page + ".xhtml";
    }
}
