package com.jitrace.app.web.console.layout;

import com.jitrace.app.channel.alert.AlertQueries;
import com.jitrace.app.consumer.report.HandlingReports;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.supply.quality.ReadingNotices;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** The number beside "Tasks and alerts". Each page shows it, so it takes four small queries and not all of {@link OpenTasks}. */
@Named
@RequestScoped
public class TaskBadge {

    private long count = -1;

    private final CurrentUser user;
    private final AlertQueries alertQueries;
    private final TwoPersons persons;
    private final ReadingNotices notices;
    private final HandlingReports reports;

    @Inject
    TaskBadge(
            CurrentUser user,
            AlertQueries alertQueries,
            TwoPersons persons,
            ReadingNotices notices,
            HandlingReports reports) {
        this.user = user;
        this.alertQueries = alertQueries;
        this.persons = persons;
        this.notices = notices;
        this.reports = reports;
    }

    public long count() {
        if (count < 0) {
            count = alertQueries.countOpen().pressing()
                    + persons.waitingFor(user.required()).size()
                    + notices.readOpenCount()
                    + reports.waiting();
        }
        return count;
    }
}
