package com.jitrace.app.web.security;

import java.util.LinkedHashMap;
import java.util.Map;

/** The security headers of every answer, depending on its path. */
final class SecurityHeaders {
    private static final String PERMISSIONS = "accelerometer=(), autoplay=(), camera=(self), display-capture=(), "
            + "encrypted-media=(), fullscreen=(self), geolocation=(self), gyroscope=(), magnetometer=(), microphone=(), "
            + "midi=(), payment=(), usb=(), browsing-topics=()";
    private static final String HSTS_YEAR = "max-age=31536000";
    /**
     * Files of brands can be displayed, but not run scripts or forms or load anything. A video needs {@code allow-same-origin} to load itself, which
     * is harmless without scripts.
     */
    private static final String MEDIA_POLICY =
            "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
                    + "img-src 'self'; media-src 'self'; style-src 'unsafe-inline'; sandbox allow-same-origin";
    /** The worker that reads the camera's pictures runs our WebAssembly program; the page that starts it may not. */
    private static final String READER_POLICY =
            "default-src 'none'; connect-src 'self'; script-src 'self' 'wasm-unsafe-eval'";

    private final boolean tls;

    SecurityHeaders(boolean tls) {
        this.tls = tls;
    }

    Map<String, String> forPath(String path, String nonce) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Security-Policy", policy(path, nonce));
        headers.put("X-Content-Type-Options", "nosniff");
        headers.put("X-Frame-Options", isPreview(path) ? "SAMEORIGIN" : "DENY");
        // No path is a referrer, because it may hold a code or the secret of an old link. With "no-referrer",
        // browsers would send "Origin: null" with our own forms.
        headers.put("Referrer-Policy", "strict-origin");
        headers.put("Permissions-Policy", PERMISSIONS);
        headers.put("Cross-Origin-Opener-Policy", "same-origin");
        headers.put("Cross-Origin-Resource-Policy", path.startsWith("/chain/") ? "cross-origin" : "same-origin");
        if (tls) {
            headers.put("Strict-Transport-Security", HSTS_YEAR);
        }
        if (!isStatic(path)) {
            headers.put("Cache-Control", "no-store");
        }
        return headers;
    }

    /**
     * The content security policy. The console allows inline styles because PrimeFaces writes them; script-src comes last because PrimeFaces appends
     * to it.
     */
    static String policy(String path, String nonce) {
        if (HttpRequestGuardInput.isForProgram(path)) {
            return "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; script-src 'none'";
        }
        if (path.startsWith("/media/")) {
            return MEDIA_POLICY;
        }
        if (path.equals("/static/code-reader.js")) {
            return READER_POLICY;
        }
        if (path.equals("/m/code-reader.js")) {
            // Safari 15 does not know 'wasm-unsafe-eval'; this worker has no page, and gets only pixels
            return READER_POLICY + " 'unsafe-eval'";
        }
        String frames = isPreview(path) ? "'self'" : "'none'";
        String common = "base-uri 'none'; form-action 'self'; frame-ancestors " + frames + "; object-src 'none'; "
                + "connect-src 'self'; img-src 'self' data: blob:; manifest-src 'self'; ";
        if (isConsole(path)) {
            return "default-src 'self'; " + common
                    + "font-src 'self' data:; style-src 'self' 'unsafe-inline'; script-src 'self' 'nonce-" + nonce
                    + "'";
        }
        if (path.startsWith("/m/")) {
            return "default-src 'none'; " + common
                    // Safari before 15.5 reads child-src in place of worker-src
                    + "child-src 'self'; frame-src 'none'; "
                    + "media-src 'self' blob:; worker-src 'self'; style-src 'self'; script-src 'self' 'wasm-unsafe-eval'";
        }
        return "default-src 'none'; " + common + "media-src 'self'; style-src 'self' 'nonce-" + nonce
                + "'; script-src 'nonce-" + nonce + "'";
    }

    /** The editor of the brand's text shows the preview in a frame. */
    private static boolean isPreview(String path) {
        return path.equals("/console/preview");
    }

    static boolean isConsole(String path) {
        return path.startsWith("/console/");
    }

    static boolean isStatic(String path) {
        return path.startsWith("/jakarta.faces.resource/")
                || path.startsWith("/static/")
                || path.startsWith("/media/")
                || path.startsWith("/m/");
    }
}
