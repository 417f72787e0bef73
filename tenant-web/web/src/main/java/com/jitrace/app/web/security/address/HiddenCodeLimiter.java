package com.jitrace.app.web.security.address;

import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Slows down a client that types wrong hidden codes. The delay is for one address and one item, so that it keeps no other buyer waiting; a network
 * with many wrong ones pays for each attempt with work, and is never locked out.
 */
@ApplicationScoped
public class HiddenCodeLimiter {
    private static final int FREE_FOR_AN_ITEM = 5;
    private static final int FREE_FOR_A_NETWORK = 20;
    private static final long DELAY_MILLIS = 60_000;
    private static final Duration REMEMBERED = Duration.ofMinutes(15);
    private static final long COUNTS_MAX = 100_000;

    private record WrongCodes(int count, long lastAt) {}

    private final Clock clock;
    private final CodeGuessLimiter work;
    private final Map<String, WrongCodes> wrong = Caffeine.newBuilder()
            .expireAfterWrite(REMEMBERED)
            .maximumSize(COUNTS_MAX)
            .<String, WrongCodes>build()
            .asMap();

    @Inject
    HiddenCodeLimiter(Clock clock, CodeGuessLimiter work) {
        this.clock = clock;
        this.work = work;
    }

    /** What the client has yet to pay before its next attempt. */
    public CodeGuessLimiter.Price ask(String address, String item, String solution) {
        WrongCodes ofItem = of(address + " " + item);
        if (ofItem.count() >= FREE_FOR_AN_ITEM && clock.millis() < ofItem.lastAt() + DELAY_MILLIS) {
            return CodeGuessLimiter.Price.NONE;
        }
        return of(IpAddressBackoff.prefix(address)).count() < FREE_FOR_A_NETWORK || work.take(address, solution)
                ? CodeGuessLimiter.Price.FREE
                : CodeGuessLimiter.Price.WORK;
    }

    public void wrong(String address, String item) {
        for (String key : List.of(address + " " + item, IpAddressBackoff.prefix(address))) {
            wrong.merge(
                    key,
                    new WrongCodes(1, clock.millis()),
                    (known, one) -> new WrongCodes(known.count() + 1, one.lastAt()));
        }
    }

    private WrongCodes of(String key) {
        return wrong.getOrDefault(key, new WrongCodes(0, 0));
    }
}
