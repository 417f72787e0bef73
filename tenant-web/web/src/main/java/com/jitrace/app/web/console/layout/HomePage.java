package com.jitrace.app.web.console.layout;

import com.jitrace.app.consumer.report.HandlingReports;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.organisation.notification.Notification;
import com.jitrace.app.organisation.notification.Notifications;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The home page: open tasks and notifications. */
@Named
@RequestScoped
public class HomePage {
    private final CurrentUser user;
    private @Nullable List<Notification> unseen;
    private @Nullable List<Todo> todo;

    @Inject
    private TwoPersons persons;

    @Inject
    private Notifications notices;

    @Inject
    private HandlingReports reports;

    @Inject
    private Shell shell;

    @Inject
    private Instance<WorkWaiting> waiting;

    @Inject
    HomePage(CurrentUser user) {
        this.user = user;
    }

    public boolean isBrand() {
        return user.who()
                .map(who -> who.has(Role.BRAND_USER) || who.has(Role.BRAND_ADMIN))
                .orElse(false);
    }

    public boolean isMovingGoods() {
        return isBrand() || user.who().map(who -> who.has(Role.DISTRIBUTOR)).orElse(false);
    }

    private boolean isOperator() {
        return user.who().map(who -> who.has(Role.OPERATOR)).orElse(false);
    }

    /** The signed-in user's open tasks, the most urgent first. */
    public List<Todo> todo() {
        if (todo == null) {
            todo = gather(user.required());
        }
        return todo;
    }

    private List<Todo> gather(SignedIn who) {
        List<Todo> all = new ArrayList<>();
        persons.waitingFor(who)
                .forEach(request ->
                        all.add(new Todo(shell.say("home.decide", shell.asked(request)), "/console/approvals.xhtml")));
        long unread = isBrand() || isOperator() ? reports.waiting() : 0;
        if (unread > 0) {
            all.add(new Todo(shell.say("home.reports", unread), "/console/reports.xhtml"));
        }
        waiting.forEach(family -> all.addAll(family.forPerson(who)));
        all.sort(Comparator.comparing(Todo::urgent).reversed());
        return all;
    }

    /** The signed-in user's unseen notifications. */
    public List<Todo> news() {
        return unseen().stream()
                .map(notice -> new Todo(notice.sentence(shell.text()), notice.link()))
                .toList();
    }

    private List<Notification> unseen() {
        if (unseen == null) {
            unseen = notices.unseen();
        }
        return unseen;
    }

    public long newest() {
        return unseen().stream().mapToLong(Notification::id).max().orElse(0);
    }

    /** @param upTo the newest notification that the page showed */
    public String markSeen(String upTo) {
        if (upTo.matches("[0-9]{1,18}")) {
            notices.seen(Long.parseLong(upTo));
        }
        return "/console/home.xhtml?faces-redirect=true";
    }
}
