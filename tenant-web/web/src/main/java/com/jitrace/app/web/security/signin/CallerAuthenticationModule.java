package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInPrincipal;
import jakarta.security.auth.message.AuthException;
import jakarta.security.auth.message.AuthStatus;
import jakarta.security.auth.message.MessageInfo;
import jakarta.security.auth.message.MessagePolicy;
import jakarta.security.auth.message.callback.CallerPrincipalCallback;
import jakarta.security.auth.message.callback.GroupPrincipalCallback;
import jakarta.security.auth.message.module.ServerAuthModule;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.jspecify.annotations.Nullable;

/**
 * Tells the container whom {@link CallerAuthentication} has recognised. It is a module of Jakarta Authentication, because the server would look up a
 * mechanism of Jakarta Security through JNDI twice in each request, which is slow.
 */
final class CallerAuthenticationModule implements ServerAuthModule {
    private final CallerAuthentication callerAuthentication;
    private volatile @Nullable CallbackHandler container;

    CallerAuthenticationModule(CallerAuthentication callerAuthentication) {
        this.callerAuthentication = callerAuthentication;
    }

    @Override
    public void initialize(
            MessagePolicy requestPolicy,
            MessagePolicy responsePolicy,
            CallbackHandler handler,
            Map<String, Object> options) {
        container = handler;
    }

    @Override
    public Class<?>[] getSupportedMessageTypes() {
        return new Class<?>[] {HttpServletRequest.class, HttpServletResponse.class};
    }

    /** A request without a caller goes on as an anonymous one. */
    @Override
    public AuthStatus validateRequest(MessageInfo message, Subject client, Subject service) throws AuthException {
        Optional<SignedInPrincipal> caller =
                callerAuthentication.identify((HttpServletRequest) message.getRequestMessage());
        List<Callback> login = new ArrayList<>();
        login.add(new CallerPrincipalCallback(client, caller.orElse(null)));
        caller.ifPresent(known -> login.add(new GroupPrincipalCallback(
                client, known.signedIn().roles().stream().map(Role::name).toArray(String[]::new))));
        try {
            Objects.requireNonNull(container).handle(login.toArray(Callback[]::new));
        } catch (IOException | UnsupportedCallbackException e) {
            throw new AuthException("the server did not accept the caller", e);
        }
        return AuthStatus.SUCCESS;
    }
}
