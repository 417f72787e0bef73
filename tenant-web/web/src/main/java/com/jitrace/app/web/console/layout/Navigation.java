package com.jitrace.app.web.console.layout;

import com.jitrace.app.insight.numbers.PageRefreshQueries;
import com.jitrace.app.insight.stock.OrganisationFeaturesInUseQueries;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.web.manual.ManualTopics;
import com.jitrace.app.web.security.PageAccess;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What stands around every page: the menu, the links under the title, the running jobs. */
@Named
@RequestScoped
public class Navigation {
    /** Pages about one thing, with the list to which they belong. */
    private static final Map<String, String> BELOW = Map.ofEntries(
            Map.entry("start", "home"),
            Map.entry("steps", "goods"),
            Map.entry("route", "routes"),
            Map.entry("captures", "routes"),
            Map.entry("serials", "codes"),
            Map.entry("customer", "customers"),
            Map.entry("findings", "packs"),
            Map.entry("product", "products"),
            Map.entry("passport", "passports"),
            Map.entry("passportkeys", "passports"),
            Map.entry("case", "reports"),
            Map.entry("item", "goods"),
            Map.entry("unitlabels", "units"),
            Map.entry("print", "codes"),
            Map.entry("import", "goods"),
            Map.entry("qualitynotice", "quality"),
            Map.entry("claim", "quality"),
            Map.entry("mail", "account"),
            Map.entry("factors", "account"),
            Map.entry("leaving", "team"));

    /** @param pages all that it leads to, separated by blanks */
    public record MenuLink(String page, String label, String icon, String pages, boolean current) {}

    private final CurrentUser user;
    private final PageRefreshQueries pageRefreshQueries;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final OrganisationFeaturesInUseQueries organisationFeaturesInUseQueries;
    private long jobs = -1;
    private @Nullable List<Menu.Section> sections;

    @Inject
    Navigation(
            CurrentUser user,
            PageRefreshQueries pageRefreshQueries,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            OrganisationFeaturesInUseQueries organisationFeaturesInUseQueries) {
        this.organisationFeaturesInUseQueries = organisationFeaturesInUseQueries;
        this.user = user;
        this.pageRefreshQueries = pageRefreshQueries;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public boolean hasParts() {
        return organisationFeaturesInUseQueries.profile().parts();
    }

    private Stream<Menu.Section> sections() {
        if (sections == null) {
            sections = Menu.at(
                    listPage(),
                    user.required(),
                    Menu.isForParts(pageAddress.page())
                            ? organisationFeaturesInUseQueries.profile().withParts()
                            : organisationFeaturesInUseQueries.profile());
        }
        return sections.stream();
    }

    public List<MenuLink> entries() {
        String page = listPage();
        return sections()
                .map(one -> new MenuLink(
                        one.pages().getFirst(),
                        consolePageContext.say("menu." + one.name()),
                        one.icon(),
                        String.join(" ", one.pages()),
                        one.pages().contains(page)))
                .toList();
    }

    /** The pages beside this one; none if it is alone. */
    public List<MenuLink> neighbours() {
        return sections()
                .map(Menu.Section::pages)
                .filter(pages -> pages.size() > 1 && pages.contains(pageAddress.page()))
                .flatMap(List::stream)
                .map(page -> new MenuLink(
                        page, consolePageContext.say("nav." + page), "", page, page.equals(pageAddress.page())))
                .toList();
    }

    private String listPage() {
        return BELOW.getOrDefault(pageAddress.page(), pageAddress.page());
    }

    /** The pages of one entry of the menu. */
    public record PageGroup(String label, List<String> pages) {}

    public List<PageGroup> withoutTabs() {
        return Menu.withoutTabs(user.required(), organisationFeaturesInUseQueries.profile()).stream()
                .map(one -> new PageGroup(consolePageContext.say("menu." + one.name()), one.pages()))
                .toList();
    }

    /** The address of this page's topic in the manual. */
    public String manual() {
        return ManualTopics.address(pageAddress.page());
    }

    /** Whether the signed-in person may open this page. */
    public boolean allows(String page) {
        return PageAccess.allows(Menu.address(page), user.required());
    }

    public long jobs() {
        if (jobs < 0) {
            jobs = pageRefreshQueries.openJobs();
        }
        return jobs;
    }

    /** What {@link PageChangePollServlet} answers as long as this page is up to date. */
    public String stamp() {
        return pageRefreshQueries.stampWith(pageAddress.text("transport"));
    }

    /** The first letters of a name's first two words. */
    public String initials(String name) {
        return Arrays.stream(name.split("\\s+"))
                .filter(word -> !word.isEmpty())
                .limit(2)
                .map(word -> Character.toString(word.codePointAt(0)))
                .collect(Collectors.joining())
                .toUpperCase(Locale.ROOT);
    }
}
