package com.jitrace.app.web.security.signin;

import jakarta.inject.Inject;
import jakarta.security.auth.message.config.AuthConfigFactory;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** Registers {@link CallerAuthenticationModule} with the server while the application runs. */
@WebListener
public class CallerAuthenticationListener implements ServletContextListener {
    private final CallerAuthentication callerAuthentication;

    @Inject
    public CallerAuthenticationListener(CallerAuthentication callerAuthentication) {
        this.callerAuthentication = callerAuthentication;
    }

    @Override
    public void contextInitialized(ServletContextEvent event) {
        AuthConfigFactory.getFactory()
                .registerServerAuthModule(
                        new CallerAuthenticationModule(callerAuthentication), event.getServletContext());
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        AuthConfigFactory.getFactory().removeServerAuthModule(event.getServletContext());
    }
}
