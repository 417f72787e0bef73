package com.jitrace.app.organisation.tenancy.orm;

import org.hibernate.context.spi.CurrentTenantIdentifierResolver;

/**
 * Gives sessions without a named database an invalid name, so that they get no connection. Payara opens such a session while it deploys the
 * application.
 */
public final class MissingTenantResolver implements CurrentTenantIdentifierResolver<String> {
    @Override
    public String resolveCurrentTenantIdentifier() {
        return "NOBODY";
    }

    @Override
    public boolean validateExistingCurrentSessions() {
        return false;
    }
}
