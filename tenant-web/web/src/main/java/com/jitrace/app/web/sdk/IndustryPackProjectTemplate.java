package com.jitrace.app.web.sdk;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** The project of a new pack. Its Java package is named after the id, because all packs of an installation share one class loader. */
final class IndustryPackProjectTemplate {
    static final String SAMPLE_ID = "sample";

    /** The hyphen is escaped for browsers, which check the form with it. */
    static final String ID_PATTERN = "[a-z][a-z0-9\\-]{1,30}";

    private static final Pattern PLACEHOLDER =
            Pattern.compile("samplepack|sample|Sample|https://installation\\.invalid");
    private static final int PROGRAM_MODE = UnixStat.FILE_FLAG | 0755;
    private static final int FILE_MODE = UnixStat.FILE_FLAG | UnixStat.DEFAULT_FILE_PERM;

    private final Map<String, byte[]> files = SdkArchive.read("template.zip");

    /** @param id matches {@link #ID_PATTERN} */
    byte[] zip(String id, URI installation) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipArchiveEntry entry = new ZipArchiveEntry(fill(file.getKey(), id, installation));
                entry.setUnixMode(file.getKey().equals("mvnw") ? PROGRAM_MODE : FILE_MODE);
                zip.putArchiveEntry(entry);
                String text = new String(file.getValue(), StandardCharsets.UTF_8);
                zip.write(fill(text, id, installation).getBytes(StandardCharsets.UTF_8));
                zip.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static String fill(String text, String id, URI installation) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> switch (found.group()) {
            case "samplepack" -> id.replace('-', '_') + "pack";
            case SAMPLE_ID -> id;
            case "Sample" -> Character.toUpperCase(id.charAt(0)) + id.substring(1);
            default -> Matcher.quoteReplacement(installation.toString());
        });
    }
}
