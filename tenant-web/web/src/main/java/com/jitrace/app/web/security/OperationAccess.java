package com.jitrace.app.web.security;

import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.security.operation.RestOperation;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.util.List;
import java.util.Set;

/** Checks role and scope for the method that JAX-RS has chosen, so that a caller without the right learns nothing about the faults of a body. */
@Provider
@Priority(Priorities.AUTHORIZATION)
public class OperationAccess implements ContainerRequestFilter {
    private final CurrentUser user;

    @Context
    @SuppressWarnings("NullAway.Init")
    private ResourceInfo chosen;

    @Inject
    public OperationAccess(CurrentUser user) {
        this.user = user;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (request.getMethod().equals("OPTIONS")) {
            return;
        }
        RestOperation operation = new RestOperation(chosen.getResourceMethod());
        if (request.getProperty(SecurityFilter.KEY_SCOPES) instanceof Set<?> scopes) {
            KeyScopes.refuseWithout(operation.scope(), scopes).ifPresent(refusal -> {
                throw new WebApplicationException(RestExceptionMapper.response(refusal.problem()));
            });
        }
        List<Role> roles = operation.roles();
        if (!roles.isEmpty() && roles.stream().noneMatch(user.required()::has)) {
            throw new AccessDeniedException("your role does not allow this");
        }
    }
}
