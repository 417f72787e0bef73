package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The sources from which the application guesses the region of a check.
 *
 * @param database a file in the MMDB format
 * @param headers in which a proxy names the region, separated by a comma; or ""
 */
public record GeolocationSettings(Optional<Path> database, String headers) {
    /** The format puts its description, which begins with this mark, into the last 128 KiB. A download that was cut off lacks it. */
    private static final String DESCRIPTION_MARK = "\u00ab\u00cd\u00efMaxMind.com";

    private static final int DESCRIPTION_BYTES_MAX = 128 * 1024;

    public GeolocationSettings {
        if (!headers.matches("([A-Za-z0-9-]+(\\s*,\\s*[A-Za-z0-9-]+)?)?")) {
            throw new StartFailedException(
                    "JITRACE_REGION_HEADERS must name one header, like X-Region, or those of country and"
                            + " region, like CF-IPCountry,CF-Region-Code, and is " + headers);
        }
    }

    static GeolocationSettings read(UnaryOperator<String> lookUp, Path root, TrustedProxySettings proxies) {
        String headers = lookUp.apply("JITRACE_REGION_HEADERS").strip();
        if (!headers.isEmpty() && proxies.networks().isEmpty()) {
            throw new StartFailedException(
                    "JITRACE_REGION_HEADERS are believed only from a proxy: name yours in JITRACE_PROXIES");
        }
        String file = lookUp.apply("JITRACE_ADDRESS_DATABASE").strip();
        return new GeolocationSettings(file.isEmpty() ? Optional.empty() : Optional.of(root.resolve(file)), headers);
    }

    /** Refuses a missing or broken file, else says what places are guessed from. Commands like stop and backup do not need the file. */
    public String check() {
        database.ifPresent(GeolocationSettings::refuseBroken);
        if (headers.isEmpty()) {
            return database.map(file -> "guessed from " + file).orElse("only those that consumers name");
        }
        return "guessed from " + headers
                + database.map(file -> ", then from " + file).orElse("");
    }

    private static void refuseBroken(Path file) {
        String named = "JITRACE_ADDRESS_DATABASE names " + file;
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "r")) {
            byte[] end = new byte[(int) Math.min(content.length(), DESCRIPTION_BYTES_MAX)];
            content.seek(content.length() - end.length);
            content.readFully(end);
            if (!new String(end, StandardCharsets.ISO_8859_1).contains(DESCRIPTION_MARK)) {
                throw new StartFailedException(
                        named + ", which is no complete MMDB file: download and unpack it again");
            }
        } catch (IOException e) {
            throw new StartFailedException(named + ", which cannot be read: correct its name or its rights", e);
        }
    }

    public Map<String, String> environment() {
        return Map.of(
                "JITRACE_ADDRESS_DATABASE", database.map(Path::toString).orElse(""), "JITRACE_REGION_HEADERS", headers);
    }

    /** Throws with what to set if no check can get a guessed place. */
    public String requireSource() {
        if (database.isEmpty() && headers.isEmpty()) {
            throw new StartFailedException(
                    "No source of places is set, so diversion is found only where consumers type a place."
                            + " Set JITRACE_ADDRESS_DATABASE or JITRACE_REGION_HEADERS.");
        }
        return "checks get a guessed place";
    }
}
