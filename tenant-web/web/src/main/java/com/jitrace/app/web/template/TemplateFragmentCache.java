package com.jitrace.app.web.template;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gg.jte.Content;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.time.Duration;

/**
 * Caches the HTML of templates whose only parameter is an immutable value. That value is the key, so nothing is ever invalidated: changed data
 * make another key at once, on each web node.
 */
final class TemplateFragmentCache {
    private static final long BYTES_MAX = 4L << 20;

    /** An estimate that includes the value, which is about as large as its HTML. */
    private static final int BYTES_PER_CHARACTER = 4;

    /** Erased data should not stay in memory for long. */
    private static final Duration AGE_MAX = Duration.ofMinutes(15);

    private record Key(String template, Record value) {}

    private final TemplateEngine engine;
    private final Cache<Key, String> htmlByValue = Caffeine.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((Key key, String html) -> BYTES_PER_CHARACTER * Math.max(html.length(), 250))
            .expireAfterWrite(AGE_MAX)
            .executor(Runnable::run)
            .build();

    TemplateFragmentCache(TemplateEngine engine) {
        this.engine = engine;
    }

    Content get(String template, Record value) {
        String html = htmlByValue.get(new Key(template, value), this::render);
        return output -> output.writeContent(html);
    }

    private String render(Key key) {
        StringOutput html = new StringOutput();
        engine.render(key.template(), key.value(), html);
        return html.toString();
    }
}
