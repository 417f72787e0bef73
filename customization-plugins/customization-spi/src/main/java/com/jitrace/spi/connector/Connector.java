package com.jitrace.spi.connector;

import com.jitrace.spi.MessageBundle;
import java.util.List;
import java.util.Map;

/**
 * Translates the documents of another system. A connector implements {@link FileConnector}, {@link PollConnector} or {@link HookConnector}, and is
 * registered as a bean of this type. The platform owns transport, secrets, schedule and retries, so every method is a pure function. Each may
 * throw a {@link ConnectorFault}.
 */
public interface Connector {
    /** 2 to 31 lower-case letters, digits and hyphens. Routes store it, so it never changes. */
    String id();

    /** The {@code JiTrace-Pack-Id} of its jar, which may have several connectors. */
    default String packId() {
        return id();
    }

    /** Has its name under {@code <id>.name}, a sentence about it under {@code <id>.help}, and each setting's label under {@code <id>.<setting>}. */
    MessageBundle messages();

    /** Its methods get a value for each of these: "" for one that is left empty. */
    default List<ConnectorSetting> settings() {
        return List.of();
    }

    /** Throws a {@link ConnectorFault} if the values do not fit together. It is called before a route is saved. */
    default void checkSettings(Map<String, String> settings) {}
}
