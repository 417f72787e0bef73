package com.jitrace.app.organisation.signon;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.account.FederatedAccountService;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.signon.IdentityProviderException.Reason;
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
public class SignOnService {
    static final Duration ASKED_EACH = Duration.ofMinutes(1);

    /** How long the last word of a provider counts while it is silent. */
    static final Duration VOUCHED_FOR = Duration.ofMinutes(5);

    private static final Logger LOG = Logger.getLogger(SignOnService.class.getName());

    /** A person's other requests wait for the answer that one of them asks for. */
    private final Cache<String, Object> turns =
            Caffeine.newBuilder().weakValues().build();

    private final OpenIdClientFactory openIdClientFactory;
    private final IdentityProviderStore identityProviderStore;
    private final FederatedAccountService federatedAccountService;
    private final SingleSignOnLog singleSignOnLog;
    private final Clock clock;

    @Inject
    SignOnService(
            OpenIdClientFactory openIdClientFactory,
            IdentityProviderStore identityProviderStore,
            FederatedAccountService federatedAccountService,
            SingleSignOnLog singleSignOnLog,
            Clock clock) {
        this.openIdClientFactory = openIdClientFactory;
        this.identityProviderStore = identityProviderStore;
        this.federatedAccountService = federatedAccountService;
        this.singleSignOnLog = singleSignOnLog;
        this.clock = clock;
    }

    /**
     * Where the browser goes.
     *
     * @param attempt a random secret that the browser keeps until it comes back
     */
    public URI begin(OrganisationId organisation, String attempt) throws IdentityProviderException {
        return openIdClientFactory
                .of(
                        organisation,
                        OpenIdClientFactory.Purpose.SIGN_IN,
                        setup(organisation).provider())
                .signInAt(openIdClientFactory.back(organisation), attempt);
    }

    /** The person who came back with this state and code. */
    public SignedInUser finish(OrganisationId organisation, String attempt, String state, String code)
            throws IdentityProviderException {
        URI back = openIdClientFactory.back(organisation);
        if (!isOwnAttempt(back, attempt, state)) {
            throw new IdentityProviderException(Reason.START_AGAIN);
        }
        if (code.isBlank()) {
            throw new IdentityProviderException(Reason.REFUSED);
        }
        IdentityProviderStore.Setup setup = setup(organisation);
        try {
            SignedInUser who = admit(
                    organisation,
                    setup,
                    openIdClientFactory
                            .of(organisation, OpenIdClientFactory.Purpose.SIGN_IN, setup.provider())
                            .redeem(code, back, attempt));
            singleSignOnLog.signedIn(who, setup.provider());
            return who;
        } catch (IdentityProviderException fault) {
            singleSignOnLog.failed(organisation, fault);
            throw fault;
        }
    }

    /** The fault of a person who came back with the provider's error in place of a code. */
    public IdentityProviderException refusal(OrganisationId organisation, String attempt, String state, String error) {
        return isOwnAttempt(openIdClientFactory.back(organisation), attempt, state)
                ? new IdentityProviderException(Reason.REFUSED, error)
                : new IdentityProviderException(Reason.START_AGAIN);
    }

    private static boolean isOwnAttempt(URI back, String attempt, String state) {
        return !attempt.isEmpty() && state.equals(OpenIdClient.state(back, attempt));
    }

    /** Whether the person may go on with these roles; asked before each request. */
    public boolean stillBelongs(SignedInUser who) {
        synchronized (turns.get(who.accountId(), id -> new Object())) {
            return identityProviderStore
                    .standing(who.accountId(), ASKED_EACH)
                    .map(standing -> standing.due() ? askAgain(who, standing) : isRecent(standing))
                    .orElse(false);
        }
    }

    private boolean askAgain(SignedInUser who, IdentityProviderStore.Standing standing) {
        try {
            IdentityProviderStore.Setup setup = setup(who.organisation());
            SignedInUser now = admit(
                    who.organisation(),
                    setup,
                    openIdClientFactory
                            .of(who.organisation(), OpenIdClientFactory.Purpose.RENEWAL, setup.provider())
                            .refresh(
                                    standing.refreshToken(),
                                    next -> identityProviderStore.keepToken(who.accountId(), next)));
            return now.accountId().equals(who.accountId()) && now.roles().equals(who.roles());
        } catch (IdentityProviderException fault) {
            LOG.log(Level.INFO, "the sign-on provider of organisation {0} did not renew a session: {1}", new Object[] {
                who.organisationId(), fault.getMessage()
            });
            singleSignOnLog.failed(who.organisation(), fault);
            if (fault.reason() == Reason.SILENT || fault.reason() == Reason.CLIENT) {
                return isRecent(standing);
            }
            identityProviderStore.end(who.accountId());
            return false;
        }
    }

    private boolean isRecent(IdentityProviderStore.Standing standing) {
        return clock.millis() - standing.vouchedAt() < VOUCHED_FOR.toMillis();
    }

    private SignedInUser admit(
            OrganisationId organisation, IdentityProviderStore.Setup setup, OpenIdClient.Vouched vouched)
            throws IdentityProviderException {
        SignedInUser who = federatedAccountService
                .admit(organisation, vouched.person(), setup.grantor().accountId(), setup.setAt())
                .orElseThrow(() -> new IdentityProviderException(Reason.NO_ACCESS));
        identityProviderStore.vouched(who.accountId(), vouched.refreshToken());
        return who;
    }

    private IdentityProviderStore.Setup setup(OrganisationId organisation) throws IdentityProviderException {
        IdentityProviderStore.Setup setup =
                identityProviderStore.of(organisation).orElseThrow(() -> new IdentityProviderException(Reason.NONE));
        if (!identityProviderStore.isConfirmed(setup)) {
            throw new IdentityProviderException(Reason.UNCONFIRMED);
        }
        return setup;
    }
}
