package com.jitrace.app.web.console.label;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Puts a drawing into the address of an image, where a browser runs and loads nothing of it. */
public final class SvgDataUrl {
    private SvgDataUrl() {}

    public static String of(String svg) {
        return "data:image/svg+xml;base64," + Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8));
    }
}
