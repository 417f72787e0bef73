package com.jitrace.spi.connector;

/**
 * A field in the form of a route.
 *
 * @param id up to 30 lower-case letters and hyphens
 * @param secret whether the value is stored encrypted and never shown again
 */
public record ConnectorSetting(String id, boolean required, boolean secret) {
    public ConnectorSetting {
        if (!id.matches("[a-z][a-z-]{0,29}")) {
            throw new IllegalArgumentException("no id of a setting: " + id);
        }
    }

    public static ConnectorSetting text(String id) {
        return new ConnectorSetting(id, true, false);
    }

    public static ConnectorSetting optionalText(String id) {
        return new ConnectorSetting(id, false, false);
    }

    public static ConnectorSetting password(String id) {
        return new ConnectorSetting(id, true, true);
    }

    public static ConnectorSetting optionalPassword(String id) {
        return new ConnectorSetting(id, false, true);
    }
}
