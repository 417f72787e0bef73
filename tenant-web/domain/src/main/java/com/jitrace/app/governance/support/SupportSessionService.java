package com.jitrace.app.governance.support;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.SupportGrant;
import com.jitrace.app.organisation.account.SupportGrantRepository;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Makes an operator an auditor of a brand for one request. The grant is read each time, so its end counts at once on every web node. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class SupportSessionService {
    private static final Duration SAME_PATH_LOGGED_EACH = Duration.ofMinutes(10);
    private static final int REMEMBERED_READS_MAX = 10_000;

    private record LoggedRead(String account, SupportGrant grant, String path) {}

    private final Cache<LoggedRead, Long> loggedAt =
            Caffeine.newBuilder().maximumSize(REMEMBERED_READS_MAX).build();
    private final Databases databases;
    private final CurrentUser user;
    private final SecurityLog log;
    private final Clock clock;
    private final SupportGrantRepository supportGrantRepository;

    @Inject
    SupportSessionService(
            Databases databases,
            CurrentUser user,
            SecurityLog log,
            Clock clock,
            SupportGrantRepository supportGrantRepository) {
        this.databases = databases;
        this.user = user;
        this.log = log;
        this.clock = clock;
        this.supportGrantRepository = supportGrantRepository;
    }

    public Optional<SupportGrant> grantOf(String brand) {
        return databases.readOnlyControl(() -> supportGrantRepository.inForce(brand, clock.millis()));
    }

    /** Writes the path into the brand's security log and changes the request's user; empty, and nothing is changed, without a grant. */
    public Optional<SupportGrant> enter(String brand, String path) {
        SignedInUser operator = user.required();
        Optional<SupportGrant> found = grantOf(brand);
        found.ifPresent(grant -> {
            SignedInUser auditor = new SignedInUser(
                    operator.accountId(),
                    grant.brand(),
                    operator.displayName() + " (" + operator.organisationName() + ")",
                    grant.brandName(),
                    Set.of(Role.AUDITOR));
            LoggedRead read = new LoggedRead(operator.accountId(), grant, path);
            Long last = loggedAt.getIfPresent(read);
            if (last == null || clock.millis() - last >= SAME_PATH_LOGGED_EACH.toMillis()) {
                log.record(auditor, SecurityEvent.Kind.SUPPORT_READ, path);
                loggedAt.put(read, clock.millis());
            }
            user.actAs(auditor, UserActionChannel.REQUEST);
        });
        return found;
    }
}
