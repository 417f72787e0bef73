package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.event.PublicEventTypes;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A webhook as typed; without a label it is called by its host. */
public record WebhookForm(String label, String url, List<String> types) {
    public static final int LABEL_CHARACTERS_MAX = 120;
    public static final int TYPES_MAX = 100;

    public WebhookForm {
        label = label.strip();
        url = url.strip();
        types = types.stream().map(String::strip).distinct().toList();
    }

    boolean hasReadableTypes() {
        return types.size() <= TYPES_MAX
                && types.stream()
                        .allMatch(type -> type.matches("[a-z-]{1,30}\\.([a-z0-9._-]{1,50}|\\*)")
                                && !type.startsWith(DomainEvent.PRIVATE));
    }

    /** The first of its types that no event has. */
    Optional<String> unknownType() {
        return types.stream()
                .filter(pattern ->
                        PublicEventTypes.all().stream().noneMatch(type -> PublicEventTypes.matches(pattern, type)))
                .findFirst();
    }

    String name() {
        String name = label.isEmpty() ? URI.create(url).getHost() : label;
        return name.substring(0, Math.min(name.length(), LABEL_CHARACTERS_MAX));
    }
}
