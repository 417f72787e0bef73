package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;

/**
 * The servers in private networks that organisations' connections may call.
 *
 * @param listed {@code host:port}, separated by commas or blanks
 */
public record AllowedPrivateHosts(String listed) {
    public AllowedPrivateHosts {
        for (String host : listed.split("[,\\s]+", -1)) {
            if (!host.isEmpty() && !host.matches("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+]):[0-9]{1,5}")) {
                throw new StartFailedException(
                        "JITRACE_OUTBOUND_HOSTS must list servers with their port, like erp.internal:8443; " + host
                                + " is none");
            }
        }
    }
}
