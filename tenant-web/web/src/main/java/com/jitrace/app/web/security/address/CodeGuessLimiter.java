package com.jitrace.app.web.security.address;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Limits guesses of codes. For each address prefix, ten answers about unknown codes in ten minutes are free; each further one costs a proof of work,
 * and after two hundred there are none. Issued codes are always answered.
 *
 * <p>The work is to find a counter for which SHA-256(challenge "." counter) begins with {@value #WORK_BITS} zero bits. A challenge is valid for one
 * address prefix and ten minutes; each solution is accepted once.
 */
@ApplicationScoped
public class CodeGuessLimiter {
    /** Number of leading zero bits in a solution's hash. */
    public static final int WORK_BITS = 16;

    private static final int FREE = 10;
    private static final int WITH_WORK_MAX = 200;
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final long PREFIXES_MAX = 50_000;
    private static final long SOLUTIONS_MAX = 100_000;
    private static final int KEY_BYTES = 32;
    private static final int SOLUTION_CHARACTERS_MAX = 100;
    private static final String MAC = "HmacSHA256";

    /** The price of the next guess. */
    public enum Price {
        FREE,
        /** A proof of work. */
        WORK,
        /** No more answers until the time window ends. */
        NONE
    }

    private record Window(long endsAt, int guesses) {}

    private final Clock clock;
    private final byte[] key = new byte[KEY_BYTES];
    private final Cache<String, Window> windows = Caffeine.newBuilder()
            .expireAfterWrite(WINDOW)
            .maximumSize(PREFIXES_MAX)
            .build();
    private final Cache<String, Boolean> used = Caffeine.newBuilder()
            .expireAfterWrite(WINDOW.multipliedBy(2))
            .maximumSize(SOLUTIONS_MAX)
            .build();

    private final Cache<String, Boolean> answered = Caffeine.newBuilder()
            .expireAfterWrite(WINDOW)
            .maximumSize(SOLUTIONS_MAX)
            .build();

    @Inject
    CodeGuessLimiter(Clock clock, RandomGenerator random) {
        this.clock = clock;
        random.nextBytes(key);
    }

    /** The price of an answer about an unknown code. */
    Price price(String address) {
        Window window = windows.getIfPresent(IpAddressBackoff.prefix(address));
        int guesses = window == null || window.endsAt() <= clock.millis() ? 0 : window.guesses();
        return guesses < FREE ? Price.FREE : guesses < WITH_WORK_MAX ? Price.WORK : Price.NONE;
    }

    /** Counts an answer about an unknown code. */
    void guessed(String address) {
        long now = clock.millis();
        windows.asMap()
                .merge(
                        IpAddressBackoff.prefix(address),
                        new Window(now + WINDOW.toMillis(), 1),
                        (known, fresh) ->
                                known.endsAt() <= now ? fresh : new Window(known.endsAt(), known.guesses() + 1));
    }

    /**
     * Counts a request for an unknown code; a repeated code from the same address prefix is free.
     *
     * @param code as requested
     * @param solution sent with the request, or ""
     * @return {@link Price#FREE} when it can be answered, otherwise what is needed
     */
    public Price ask(String address, String code, String solution) {
        String asked = IpAddressBackoff.prefix(address) + " " + code;
        if (answered.getIfPresent(asked) != null) {
            return Price.FREE;
        }
        Price price = price(address);
        boolean paid = price == Price.WORK && take(address, solution);
        guessed(address);
        if (paid || price == Price.FREE) {
            answered.put(asked, true);
            return Price.FREE;
        }
        return price;
    }

    /** The challenge for a client at this address. */
    public String challenge(String address) {
        return challenge(address, clock.millis() / WINDOW.toMillis());
    }

    /** Accepts a solution, "challenge.counter"; false when it is wrong, for another address prefix, too old, or was used before. */
    boolean take(String address, String solution) {
        int dot = solution.indexOf('.');
        if (dot < 0 || solution.length() > SOLUTION_CHARACTERS_MAX) {
            return false;
        }
        String challenge = solution.substring(0, dot);
        long now = clock.millis() / WINDOW.toMillis();
        boolean own = challenge.equals(challenge(address, now)) || challenge.equals(challenge(address, now - 1));
        return own && isWork(solution) && used.asMap().putIfAbsent(solution, true) == null;
    }

    static boolean isWork(String solution) {
        byte[] hash = DigestUtils.sha256(solution.getBytes(StandardCharsets.US_ASCII));
        return ByteBuffer.wrap(hash).getInt() >>> (Integer.SIZE - WORK_BITS) == 0;
    }

    private String challenge(String address, long window) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(key, MAC));
            byte[] tag =
                    mac.doFinal((IpAddressBackoff.prefix(address) + " " + window).getBytes(StandardCharsets.US_ASCII));
            return HexFormat.of().formatHex(Arrays.copyOf(tag, KEY_BYTES / 2));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + MAC, e);
        }
    }
}
