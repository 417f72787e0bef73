package com.jitrace.app.governance.support;

import com.jitrace.app.governance.customer.BrandContractNewsEvent;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.SupportGrant;
import com.jitrace.app.organisation.account.SupportGrantRepository;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.MinuteFormat;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Lets a brand's administrator grant and end support access. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class SupportGrantService {
    static final int HOURS_MAX = 168;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final TeamService teamService;
    private final SecurityLog log;
    private final EventPublisher eventPublisher;
    private final SupportGrantRepository supportGrantRepository;

    @Inject
    SupportGrantService(
            UnitOfWork unitOfWork,
            Databases databases,
            TeamService teamService,
            SecurityLog log,
            EventPublisher eventPublisher,
            SupportGrantRepository supportGrantRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.teamService = teamService;
        this.log = log;
        this.eventPublisher = eventPublisher;
        this.supportGrantRepository = supportGrantRepository;
    }

    public Optional<SupportGrant> inForce() {
        return databases.inControlTransaction(
                () -> supportGrantRepository.inForce(unitOfWork.user().organisationId(), unitOfWork.now()));
    }

    /** Replaces an earlier grant. Returns the faults. */
    public List<FieldFault> grant(long hours) {
        SignedInUser admin = teamService.leader();
        RequestOrigin.requireRecentFactor();
        if (hours < 1 || hours > HOURS_MAX) {
            return List.of(FieldFault.of("hours", "support.hours-bad", HOURS_MAX));
        }
        long until = unitOfWork.now() + Duration.ofHours(hours).toMillis();
        // first, so that there is no access that the log lacks
        log.record(admin, SecurityEvent.Kind.SUPPORT_GRANTED, MinuteFormat.of(until));
        change(() -> supportGrantRepository.replace(
                admin.accountId(), RequestOrigin.current().keyLine(), until));
        return unitOfWork.inTransaction(() -> {
            eventPublisher.publish(
                    BrandContractNewsEvent.toBrand(unitOfWork.newId(), "security.support", MinuteFormat.of(until)));
            eventPublisher.publish(BrandContractNewsEvent.toOperators(
                    unitOfWork.newId(), "support.granted", admin.organisationName()));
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
        databases.inControlTransaction(() -> {
            change.run();
            return true;
        });
    }
}
