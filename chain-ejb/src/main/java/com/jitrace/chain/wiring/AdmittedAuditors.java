package com.jitrace.chain.wiring;

import com.jitrace.chain.adapter.http.ChainReadAccess;
import com.jitrace.chain.merkle.Hash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The auditors that a node has admitted to a closed chain: a file for each, with the hash of the token and its end. The files are read at each request,
 * so that a dismissal counts at once. They are in no backup, so that a restore brings no dismissed auditor back.
 */
public final class AdmittedAuditors implements ChainReadAccess {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");
    private static final int DAYS_MAX = 366;
    private static final int SECRET_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path folder;
    private final Clock clock;

    private record Admission(String tokenHash, Instant until) {}

    public AdmittedAuditors(Path home, Clock clock) {
        this.folder = home.resolve("auditors");
        this.clock = clock;
    }

    /** Returns the token; an earlier one of this name ends. */
    public String admit(String name, int days) throws IOException {
        if (days < 1 || days > DAYS_MAX) {
            throw new IllegalArgumentException("an auditor is admitted for 1 to " + DAYS_MAX + " days");
        }
        Path file = file(name);
        byte[] secret = new byte[SECRET_BYTES];
        RANDOM.nextBytes(secret);
        String token = name + "." + HexFormat.of().formatHex(secret);
        Instant until = clock.instant().plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS);
        AtomicFileWriter.write(
                Files.createDirectories(folder).resolve(name + ".next"),
                (hash(token) + " " + until + "\n").getBytes(StandardCharsets.US_ASCII),
                file);
        return token;
    }

    public void dismiss(String name) throws IOException {
        if (!Files.deleteIfExists(file(name))) {
            throw new IllegalArgumentException("no auditor has the name " + name);
        }
    }

    /** The end of each admission, by name. */
    public Map<String, Instant> all() throws IOException {
        Map<String, Instant> ends = new TreeMap<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.map(file -> folder.relativize(file).toString())
                        .forEach(name -> admission(name).ifPresent(one -> ends.put(name, one.until())));
            }
        }
        return ends;
    }

    @Override
    public boolean admits(String token) {
        return admission(token.replaceFirst("\\..*", ""))
                .filter(one ->
                        one.tokenHash().equals(hash(token)) && clock.instant().isBefore(one.until()))
                .isPresent();
    }

    private Optional<Admission> admission(String name) {
        if (!NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        try {
            String[] words = Files.readString(file(name)).strip().split(" ", 2);
            return Optional.of(new Admission(words[0], Instant.parse(words[1])));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path file(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("an auditor's name has up to 40 small letters, digits and hyphens");
        }
        return folder.resolve(name);
    }

    private static String hash(String token) {
        return Hash.over(token.getBytes(StandardCharsets.UTF_8)).hex();
    }
}
