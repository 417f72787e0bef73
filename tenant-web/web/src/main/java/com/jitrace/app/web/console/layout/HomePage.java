package com.jitrace.app.web.console.layout;

import com.jitrace.app.insight.stock.OrganisationFeaturesInUseQueries;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.notification.Notification;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The home page: open tasks and notifications. */
@Named
@RequestScoped
public class HomePage {
    private static final int TASKS_ON_OVERVIEW_MAX = 5;

    private final CurrentUser user;
    private final UserNotificationReader userNotificationReader;
    private final ConsolePageContext consolePageContext;
    private final OpenTodoList openTodoList;
    private @Nullable List<Notification> unseen;
    private @Nullable List<Todo> todo;
    private final OrganisationFeaturesInUseQueries organisationFeaturesInUseQueries;

    @Inject
    HomePage(
            CurrentUser user,
            UserNotificationReader userNotificationReader,
            ConsolePageContext consolePageContext,
            OpenTodoList openTodoList,
            OrganisationFeaturesInUseQueries organisationFeaturesInUseQueries) {
        this.organisationFeaturesInUseQueries = organisationFeaturesInUseQueries;
        this.user = user;
        this.userNotificationReader = userNotificationReader;
        this.consolePageContext = consolePageContext;
        this.openTodoList = openTodoList;
    }

    public boolean isBrand() {
        return user.who()
                .map(who -> who.has(Role.BRAND_USER) || who.has(Role.BRAND_ADMIN))
                .orElse(false);
    }

    /** A brand, or a contract manufacturer. */
    public boolean isReleasing() {
        return isBrand() || organisationFeaturesInUseQueries.profile().releases();
    }

    public boolean isMovingGoods() {
        return isBrand() || user.who().map(who -> who.has(Role.DISTRIBUTOR)).orElse(false);
    }

    /** The signed-in user's open tasks, the most urgent first. */
    public List<Todo> todo() {
        if (todo == null) {
            todo = openTodoList.of(user.required());
        }
        return todo;
    }

    /** A brand's people have a page with all their tasks; for others the home page is that page. */
    public List<Todo> firstTodo() {
        return isBrand() ? todo().stream().limit(TASKS_ON_OVERVIEW_MAX).toList() : todo();
    }

    /** Without those that are done on the page of tasks itself. */
    public List<Todo> todoElsewhere() {
        return todo().stream()
                .filter(one -> !one.link().equals(Menu.address("tasks")))
                .toList();
    }

    /** The signed-in user's unseen notifications. */
    public List<Todo> news() {
        return eachOnce(
                unseen().stream()
                        .map(notice -> new Todo(notice.sentence(consolePageContext.text()), notice.link()))
                        .toList(),
                consolePageContext.text());
    }

    /** Equal lines become one with their number, so that a till's refusals do not hide other news. */
    static List<Todo> eachOnce(List<Todo> lines, Texts texts) {
        return lines.stream()
                .distinct()
                .map(line -> {
                    int times = Collections.frequency(lines, line);
                    return times == 1
                            ? line
                            : new Todo(texts.say("home.news-repeated", line.what(), times), line.link());
                })
                .toList();
    }

    private List<Notification> unseen() {
        if (unseen == null) {
            unseen = userNotificationReader.unseen();
        }
        return unseen;
    }

    public long newest() {
        return unseen().stream().mapToLong(Notification::id).max().orElse(0);
    }

    /** @param upTo the newest notification that the page showed */
    public String markSeen(String upTo) {
        if (upTo.matches("[0-9]{1,18}")) {
            userNotificationReader.seen(Long.parseLong(upTo));
        }
        return FacesContext.getCurrentInstance().getViewRoot().getViewId() + "?faces-redirect=true";
    }
}
