package com.jitrace.app.leaving;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** Lets an administrator announce the end of the organisation. All its people are told, and any administrator can withdraw it until then. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class OrganisationClosureService {
    public static final Duration NOTICE = Duration.ofDays(30);

    private final Databases databases;
    private final TeamService teamService;
    private final SecurityLog log;
    private final CurrentUser user;
    private final Clock clock;
    private final OrganisationRepository organisationRepository;

    @Inject
    OrganisationClosureService(
            Databases databases,
            TeamService teamService,
            SecurityLog log,
            CurrentUser user,
            Clock clock,
            OrganisationRepository organisationRepository) {
        this.organisationRepository = organisationRepository;
        this.databases = databases;
        this.teamService = teamService;
        this.log = log;
        this.user = user;
        this.clock = clock;
    }

    /** The announced end in milliseconds since 1970, UTC, or 0. */
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    public long readEnd() {
        return databases.inControlTransaction(
                () -> organisationRepository.announcedEnd(user.required().organisation()));
    }

    /** False when the typed name is not the organisation's. */
    public boolean announce(String typedName) {
        SignedInUser admin = teamService.leader();
        RequestOrigin.requireRecentFactor();
        if (!typedName.strip().equalsIgnoreCase(admin.organisationName())) {
            return false;
        }
        if (readEnd() == 0) {
            Instant end = clock.instant().plus(NOTICE);
            store(admin, end.toEpochMilli());
            log.record(
                    admin,
                    SecurityEvent.Kind.END_ANNOUNCED,
                    LocalDate.ofInstant(end, ZoneOffset.UTC).toString());
        }
        return true;
    }

    public void withdraw() {
        SignedInUser admin = teamService.leader();
        if (readEnd() > 0) {
            store(admin, 0);
            log.record(admin, SecurityEvent.Kind.END_WITHDRAWN, "");
        }
    }

    private void store(SignedInUser admin, long end) {
        databases.inControlTransaction(() -> {
            organisationRepository.announceEnd(admin.organisation(), end);
            return true;
        });
    }
}
