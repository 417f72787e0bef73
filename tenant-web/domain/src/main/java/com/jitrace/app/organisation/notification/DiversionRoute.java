package com.jitrace.app.organisation.notification;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where diverted goods belong and where they went. A notification ends with the codes of these areas, because its readers' languages differ. */
public record DiversionRoute(List<String> territory, String destination) {

    private static final int AREAS_MAX = 2;
    private static final String AREA = "[A-Z]{2}(?:-\\S+)?";
    private static final Pattern AT_END = Pattern.compile(" · ((?:" + AREA + " )*)(… )?→ (" + AREA + ")$");

    /** Shortens the text so that both fit into a notification. */
    public String appendTo(String text) {
        String route =
                territory.stream().limit(AREAS_MAX).map(area -> area + " ").collect(Collectors.joining("", " · ", ""))
                        + (territory.size() > AREAS_MAX ? "… → " : "→ ")
                        + destination;
        return text.substring(0, Math.clamp(NewNotification.ARGUMENT_CHARACTERS_MAX - route.length(), 0, text.length()))
                + route;
    }

    /** Replaces the codes of a route at the end of the text by names. */
    static String inWords(String text, Texts texts) {
        Matcher route = AT_END.matcher(text);
        if (!route.find()) {
            return text;
        }
        String territory = Stream.of(route.group(1).split(" "))
                .map(area -> Regions.name(area, texts.language()))
                .collect(Collectors.joining(texts.say("alert.place-separator"), "", route.group(2) == null ? "" : "…"));
        String words = territory + " → " + Regions.name(route.group(3), texts.language());
        return text.substring(0, route.start()) + " · " + words.strip();
    }
}
