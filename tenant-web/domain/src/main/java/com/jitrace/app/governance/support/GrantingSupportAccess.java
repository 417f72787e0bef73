package com.jitrace.app.governance.support;

import com.jitrace.app.governance.customer.CustomerNews;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.SupportGrant;
import com.jitrace.app.organisation.account.SupportGrantRepository;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Minute;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Lets a brand's administrator grant and end support access. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class GrantingSupportAccess {
    static final int HOURS_MAX = 168;

    private final UnitOfWork unitOfWork;
    private final Team team;
    private final SecurityLog log;
    private final Events events;
    private final SupportGrantRepository supportGrantRepository;

    @Inject
    GrantingSupportAccess(
            UnitOfWork unitOfWork,
            Team team,
            SecurityLog log,
            Events events,
            SupportGrantRepository supportGrantRepository) {
        this.unitOfWork = unitOfWork;
        this.team = team;
        this.log = log;
        this.events = events;
        this.supportGrantRepository = supportGrantRepository;
    }

    public Optional<SupportGrant> inForce() {
        return unitOfWork.inControlDatabase(
                () -> supportGrantRepository.inForce(unitOfWork.user().organisationId(), unitOfWork.now()));
    }

    /** Replaces an earlier grant. Returns the faults. */
    public List<FieldFault> grant(long hours) {
        SignedIn admin = team.leader();
        Caller.requireRecentFactor();
        if (hours < 1 || hours > HOURS_MAX) {
            return List.of(FieldFault.of("hours", "support.hours-bad", HOURS_MAX));
        }
        long until = unitOfWork.now() + Duration.ofHours(hours).toMillis();
        // first, so that there is no access that the log lacks
        log.record(admin, SecurityEvent.Kind.SUPPORT_GRANTED, Minute.of(until));
        change(() -> supportGrantRepository.replace(
                admin.accountId(), Caller.current().keyLine(), until));
        return unitOfWork.inTransaction(() -> {
            events.publish(CustomerNews.toBrand(unitOfWork.newId(), "security.support", Minute.of(until)));
            events.publish(CustomerNews.toOperators(unitOfWork.newId(), "support.granted", admin.organisationName()));
            return List.of();
        });
    }

    /** Does nothing without a grant. */
    public void end() {
        if (inForce().isPresent()) {
            change(() -> supportGrantRepository.delete(unitOfWork.user().organisationId()));
            log.record(unitOfWork.user(), SecurityEvent.Kind.SUPPORT_ENDED, "");
        }
    }

    private void change(Runnable change) {
        unitOfWork.inControlDatabase(() -> {
            change.run();
            return true;
        });
    }
}
