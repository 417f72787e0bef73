package com.jitrace.app.consumer.resolver;

import java.util.List;

/**
 * The target of a link.
 *
 * @param type link type of the GS1 Web vocabulary, without its prefix
 * @param address absolute, or a path of this server
 * @param languages of the target; empty = unknown
 * @param mediaType of the target, or "" = unknown
 * @param own whether it is a page of this server
 */
public record LinkTarget(
        String type, String address, String title, List<String> languages, String mediaType, boolean own) {
    public LinkTarget {
        languages = List.copyOf(languages);
    }

    static LinkTarget own(String type, String path, String title, List<String> languages, String mediaType) {
        return new LinkTarget(type, path, title, languages, mediaType, true);
    }
}
