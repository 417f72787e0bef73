package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;

/**
 * The identity providers that the platform may call for single sign-on.
 *
 * @param listed origins, separated by commas or blanks
 */
public record IdentityProviderSettings(String listed) {
    public IdentityProviderSettings {
        for (String origin : listed.split("[,\\s]+")) {
            if (!origin.isEmpty()
                    && !origin.matches("(https://[A-Za-z0-9.-]+|http://(127\\.0\\.0\\.1|localhost))(:[0-9]{1,5})?/?")) {
                throw new StartFailedException(
                        "JITRACE_IDENTITY_PROVIDERS must list addresses like https://login.example.com, without a path; "
                                + origin + " is none");
            }
        }
    }
}
