package com.jitrace.acceptance.browser;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Which words occur in the files of a folder. */
record Search(Map<String, Long> counts, long files, long bytes) {
    private static final int BLOCK_BYTES = 1 << 20;
    private static final int WORD_CHARACTERS_MAX = 100;

    static Search in(Path folder, String... words) throws IOException {
        Map<String, Long> counts = new LinkedHashMap<>();
        long[] seen = {0, 0};
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                seen[0]++;
                seen[1] += count(file, words, counts);
            }
        }
        return new Search(counts, seen[0], seen[1]);
    }

    /** Reads in blocks that overlap, because a database's file is larger than the heap. Returns the bytes read. */
    private static long count(Path file, String[] words, Map<String, Long> counts) throws IOException {
        long bytes = 0;
        try (InputStream in = Files.newInputStream(file)) {
            String tail = "";
            for (byte[] block = in.readNBytes(BLOCK_BYTES); block.length > 0; block = in.readNBytes(BLOCK_BYTES)) {
                String text = tail + new String(block, StandardCharsets.ISO_8859_1);
                Stream.of(words)
                        .filter(word -> text.contains(
                                new String(word.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1)))
                        .forEach(word -> counts.merge(word, 1L, Long::sum));
                tail = text.substring(Math.max(0, text.length() - WORD_CHARACTERS_MAX));
                bytes += block.length;
            }
        } catch (NoSuchFileException removedByTheServer) {
            return 0;
        }
        return bytes;
    }

    long found(String word) {
        return counts.getOrDefault(word, 0L);
    }
}
