package com.jitrace.demo;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the files of the demo. Its pictures and videos are views of the two drawings beside them, wine.svg and baijiu.svg. */
final class DemoResources {

    private DemoResources() {}

    static byte[] bytes(String file) {
        try (InputStream in = DemoResources.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("the demo's " + file + " is missing");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(String file) {
        return new String(bytes(file), StandardCharsets.UTF_8);
    }
}
