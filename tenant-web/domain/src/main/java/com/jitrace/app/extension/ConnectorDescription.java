package com.jitrace.app.extension;

import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.connector.Connector;
import com.jitrace.spi.connector.ConnectorSetting;
import java.util.List;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.stream.Collectors;

/**
 * What a connector says of itself, read once at the start.
 *
 * @param type tells which of the connectors' interfaces it implements
 */
public record ConnectorDescription(
        String id,
        String packId,
        Class<?> type,
        List<ConnectorSetting> settings,
        PackTexts english,
        PackTexts chinese) {
    private static final int SETTINGS_MAX = 20;

    static ConnectorDescription read(Connector connector) {
        String id = connector.id();
        if (!id.matches("[a-z][a-z0-9-]{1,30}")) {
            throw new IllegalArgumentException("no id of a connector: " + id);
        }
        return new ConnectorDescription(
                id,
                Objects.requireNonNull(connector.packId()),
                connector.getClass(),
                IndustryPackRunner.atMost(SETTINGS_MAX, connector.settings()),
                texts(connector, Language.ENGLISH),
                texts(connector, Language.CHINESE));
    }

    private static PackTexts texts(Connector connector, Language language) {
        ResourceBundle bundle =
                connector.messages().in(language.locale(), connector.getClass().getClassLoader());
        return PackTexts.of(
                connector.id(),
                bundle.keySet().stream().collect(Collectors.toMap(key -> key, bundle::getString)),
                language.locale());
    }

    public boolean is(Class<? extends Connector> kind) {
        return kind.isAssignableFrom(type);
    }

    /** @param key "name", "help", or the id of a setting */
    public BilingualText text(String key) {
        return say(Phrase.key(id + "." + key));
    }

    BilingualText say(Phrase phrase) {
        return new BilingualText(english.say(phrase), chinese.say(phrase));
    }
}
