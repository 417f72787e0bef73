package com.jitrace.app.goods.media;

import com.jitrace.app.text.BilingualText;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of an uploaded ZIP file.
 *
 * @param path with one character for each byte, unless the ZIP file says that it is Unicode
 * @param hash of the stored file; "" if it was refused
 * @param reason the key of the text that says why, or ""
 * @param megabytesMax the limit for that text
 */
public record UploadedZipEntry(String path, String hash, String reason, long megabytesMax) {
    static final int PATH_CHARACTERS_MAX = 400;

    /** Windows writes names in the code page of its language, and does not say which. */
    private static final Charset CHINESE = Charset.forName("GB18030");

    private static final Charset TRADITIONAL_CHINESE = Charset.forName("Big5");
    private static final Charset WESTERN = Charset.forName("IBM850");
    private static final Pattern CHINESE_BYTES = Pattern.compile("(?:\\p{ASCII}|[\\xA1-\\xFE]{2})*+");
    private static final Pattern WESTERN_BYTES = Pattern.compile("[\\x80-\\x9F]");

    static UploadedZipEntry of(String path, MediaUploadService.Taking outcome) {
        return switch (outcome) {
            case MediaUploadService.Taken taken -> new UploadedZipEntry(path, taken.hash(), "", 0);
            case MediaUploadService.NotTaken why -> new UploadedZipEntry(path, "", why.reason(), why.megabytesMax());
        };
    }

    /** The most likely reading of its path. */
    public String name() {
        return decoded(StandardCharsets.UTF_8)
                .or(() -> decoded(CHINESE)
                        .filter(any -> CHINESE_BYTES.matcher(path).matches()))
                .or(() -> decoded(WESTERN)
                        .filter(any -> WESTERN_BYTES.matcher(path).find()))
                .orElse(path);
    }

    /** Each possible reading; the name in a sheet decides between them. */
    Stream<String> readings() {
        return Stream.concat(
                        Stream.of(path),
                        Stream.of(StandardCharsets.UTF_8, CHINESE, TRADITIONAL_CHINESE, WESTERN)
                                .flatMap(charset -> decoded(charset).stream()))
                .distinct();
    }

    private Optional<String> decoded(Charset charset) {
        byte[] bytes = path.getBytes(StandardCharsets.ISO_8859_1);
        return Optional.of(new String(bytes, charset))
                .filter(text -> path.chars().allMatch(c -> c <= 0xFF) && text.indexOf('\uFFFD') < 0);
    }

    /** Empty for a stored file. */
    public Optional<BilingualText> refusal() {
        return hash.isEmpty() ? Optional.of(BilingualText.of(reason, megabytesMax)) : Optional.empty();
    }
}
