package com.jitrace.app.web.console.layout;

import com.jitrace.app.insight.stock.OwnTrade;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.web.security.PageAccess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
            "thresholds",
            "gates",
            "connections",
            "routes",
            "security",
            "account");

    private static final Set<String> FOR_PARTS =
            Set.of("parts", "bill", "materials", "suppliers", "receive", "aside", "assemble", "gates", "quality");

    private Menu() {}

    static boolean isForParts(String page) {
        return FOR_PARTS.contains(page);
    }

    /** Whether the page is of use in this person's trade. One that is not can still be opened. */
    private static boolean isOfUse(String page, SignedIn who, OwnTrade.Profile trade) {
        boolean brandOrShop =
                who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER) || (trade.shop() && !who.has(Role.SUPPLIER));
        return switch (page) {
            case "orders" -> trade.orders();
            case "sell" -> trade.shop();
            case "brands" -> trade.forBrands();
            case "pack" -> who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER) || trade.releases();
            case "partners" -> who.has(Role.BRAND_ADMIN) || trade.admits();
            default -> trade.parts() || !brandOrShop || !isForParts(page);
        };
    }

    private static List<Section> of(Role role) {
        return switch (role) {
            case BRAND_ADMIN, BRAND_USER ->
                List.of(
                        new Section("overview", "home", "home", "numbers", "flows", "approvals"),
                        new Section(
                                "products",
                                "box",
                                "products",
                                "lots",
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
                                "assemble"),
                        new Section(
                                "partners",
                                "people",
                                "partners",
                                "brands",
                                "supplies",
                                "partrecords",
                                "deliveries",
                                "questions"),
                        new Section(
                                "alerts",
                                "bell",
                                "alerts",
                                "reports",
                                "marks",
                                "recalls",
                                "quality",
                                "recoveries",
                                "disputes",
                                "trace"));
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
                        new Section("parts", "part", "supplies", "partrecords", "assemble", "trace", "brands"),
                        new Section(
                                "deliveries", "truck", "deliveries", "despatches", "transports", "sites", "printing"),
                        new Section("notices", "bell", "quality", "questions"));
            case CLERK ->
                List.of(
                        new Section("till", "cam", "sell"),
                        new Section("receive", "cam", "receive", "aside", "approvals"),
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
            case AUDITOR ->
                List.of(
                        new Section("search", "find", "search"),
                        TRACE,
                        new Section("reports", "say", "reports", "alerts", "flows", "quality", "suppliers"),
                        new Section("log", "lock", "security"));
        };
    }

    /** Each page once. Settings come last; what is too much before them goes behind "More". */
    static List<Section> of(SignedIn who, OwnTrade.Profile trade) {
        Set<String> placed = new HashSet<>();
        List<Section> all = new ArrayList<>();
        for (Section section : Stream.concat(
                        who.roles().stream().sorted().flatMap(role -> of(role).stream()), Stream.of(SETTINGS))
                .toList()) {
            List<String> pages = section.pages().stream()
                    .filter(page -> PageAccess.allows(address(page), who)
                            && isOfUse(page, who, trade)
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
    static String start(SignedIn who, OwnTrade.Profile trade) {
        return address(of(who, trade).getFirst().pages().getFirst());
    }

    static String address(String page) {
        return "/console/" + page + ".xhtml";
    }
}
