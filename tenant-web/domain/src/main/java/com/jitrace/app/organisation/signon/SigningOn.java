package com.jitrace.app.organisation.signon;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.account.FederatedAccounts;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.signon.ProviderFault.Reason;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Signs people in at their organisation's provider, and asks it again while they work. */
@ApplicationScoped
public class SigningOn {
    static final Duration ASKED_EACH = Duration.ofMinutes(1);

    /** How long the last word of a provider counts while it is silent. */
    static final Duration VOUCHED_FOR = Duration.ofMinutes(5);

    private static final Logger LOG = Logger.getLogger(SigningOn.class.getName());

    /** A person's other requests wait for the answer that one of them asks for. */
    private final Cache<String, Object> turns =
            Caffeine.newBuilder().weakValues().build();

    private final OpenIdClients clients;
    private final StoredProviders stored;
    private final FederatedAccounts accounts;
    private final SignOnLog log;
    private final Clock clock;

    @Inject
    SigningOn(OpenIdClients clients, StoredProviders stored, FederatedAccounts accounts, SignOnLog log, Clock clock) {
        this.clients = clients;
        this.stored = stored;
        this.accounts = accounts;
        this.log = log;
        this.clock = clock;
    }

    /**
     * Where the browser goes.
     *
     * @param attempt a random secret that the browser keeps until it comes back
     */
    public URI begin(OrganisationId organisation, String attempt) throws ProviderFault {
        return clients.of(
                        organisation,
                        OpenIdClients.Purpose.SIGN_IN,
                        setup(organisation).provider())
                .signInAt(clients.back(organisation), attempt);
    }

    /** The person who came back with this state and code. */
    public SignedIn finish(OrganisationId organisation, String attempt, String state, String code)
            throws ProviderFault {
        URI back = clients.back(organisation);
        if (!isOwnAttempt(back, attempt, state)) {
            throw new ProviderFault(Reason.START_AGAIN);
        }
        if (code.isBlank()) {
            throw new ProviderFault(Reason.REFUSED);
        }
        StoredProviders.Setup setup = setup(organisation);
        try {
            SignedIn who = admit(
                    organisation,
                    setup,
                    clients.of(organisation, OpenIdClients.Purpose.SIGN_IN, setup.provider())
                            .redeem(code, back, attempt));
            log.signedIn(who, setup.provider());
            return who;
        } catch (ProviderFault fault) {
            log.failed(organisation, fault);
            throw fault;
        }
    }

    /** The fault of a person who came back with the provider's error in place of a code. */
    public ProviderFault refusal(OrganisationId organisation, String attempt, String state, String error) {
        return isOwnAttempt(clients.back(organisation), attempt, state)
                ? new ProviderFault(Reason.REFUSED, error)
                : new ProviderFault(Reason.START_AGAIN);
    }

    private static boolean isOwnAttempt(URI back, String attempt, String state) {
        return !attempt.isEmpty() && state.equals(OpenIdClient.state(back, attempt));
    }

    /** Whether the person may go on with these roles; asked before each request. */
    public boolean stillBelongs(SignedIn who) {
        synchronized (turns.get(who.accountId(), id -> new Object())) {
            return stored.standing(who.accountId(), ASKED_EACH)
                    .map(standing -> standing.due() ? askAgain(who, standing) : isRecent(standing))
                    .orElse(false);
        }
    }

    private boolean askAgain(SignedIn who, StoredProviders.Standing standing) {
        try {
            StoredProviders.Setup setup = setup(who.organisation());
            SignedIn now = admit(
                    who.organisation(),
                    setup,
                    clients.of(who.organisation(), OpenIdClients.Purpose.RENEWAL, setup.provider())
                            .refresh(standing.refreshToken(), next -> stored.keepToken(who.accountId(), next)));
            return now.accountId().equals(who.accountId()) && now.roles().equals(who.roles());
        } catch (ProviderFault fault) {
            LOG.log(Level.INFO, "the sign-on provider of organisation {0} did not renew a session: {1}", new Object[] {
                who.organisationId(), fault.getMessage()
            });
            log.failed(who.organisation(), fault);
            if (fault.reason() == Reason.SILENT || fault.reason() == Reason.CLIENT) {
                return isRecent(standing);
            }
            stored.end(who.accountId());
            return false;
        }
    }

    private boolean isRecent(StoredProviders.Standing standing) {
        return clock.millis() - standing.vouchedAt() < VOUCHED_FOR.toMillis();
    }

    private SignedIn admit(OrganisationId organisation, StoredProviders.Setup setup, OpenIdClient.Vouched vouched)
            throws ProviderFault {
        SignedIn who = accounts.admit(
                        organisation, vouched.person(), setup.grantor().accountId(), setup.setAt())
                .orElseThrow(() -> new ProviderFault(Reason.NO_ACCESS));
        stored.vouched(who.accountId(), vouched.refreshToken());
        return who;
    }

    private StoredProviders.Setup setup(OrganisationId organisation) throws ProviderFault {
        StoredProviders.Setup setup = stored.of(organisation).orElseThrow(() -> new ProviderFault(Reason.NONE));
        if (!stored.isConfirmed(setup)) {
            throw new ProviderFault(Reason.UNCONFIRMED);
        }
        return setup;
    }
}
