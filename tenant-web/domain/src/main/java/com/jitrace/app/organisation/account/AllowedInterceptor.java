package com.jitrace.app.organisation.account;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.Arrays;

/** Allows calls only for the roles in {@link Allowed}, which it reads from the method or else from its class. */
@Allowed
@Interceptor
@Priority(Interceptor.Priority.APPLICATION)
public class AllowedInterceptor {
    private final CurrentUser user;

    @Inject
    AllowedInterceptor(CurrentUser user) {
        this.user = user;
    }

    @AroundInvoke
    Object check(InvocationContext call) throws Exception {
        Allowed onMethod = call.getMethod().getAnnotation(Allowed.class);
        Allowed rule = onMethod != null
                ? onMethod
                : call.getMethod().getDeclaringClass().getAnnotation(Allowed.class);
        SignedInUser who = user.required();
        if (rule == null || Arrays.stream(rule.value()).noneMatch(who::has)) {
            throw new AccessDeniedException("your role does not allow this");
        }
        return call.proceed();
    }
}
