package com.jitrace.app.consumer.scananalysis;

import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The data of a request that tell whether a person is checking a code. They are not stored.
 *
 * @param address the client's IP address
 * @param userAgent the User-Agent header, or ""
 * @param person whether a person sees the answer: it is no link preview, prefetch, HEAD request, crawler or program
 * @param guessedRegion the ISO 3166-2 region that the address suggests, or ""
 * @param tapReceipt what the tap of an NFC tag was exchanged for, or ""
 * @param browserSecret what a browser keeps once it has used a hidden code, or ""
 */
public record CheckVisitorData(
        String address,
        String userAgent,
        boolean person,
        String guessedRegion,
        String tapReceipt,
        String browserSecret) {
    private static final int USER_AGENT_CHARACTERS_MAX = 500;
    private static final Pattern BROWSER = Pattern.compile("(Mozilla|Opera)/.*");

    /** Words in the user agents of crawlers, and of messengers that create link previews. */
    private static final Pattern MACHINE = Pattern.compile(
            "(?<!cu)bot\\b|(?<!cu)bot/|crawl|spider|slurp|preview|prerender|headless|lighthouse|facebookexternalhit|whatsapp/|skypeuri"
                    + "|embedly|vkshare|bitlybot|monitor|pingdom|mediapartners|google-|apis-google|tencent security");

    public CheckVisitorData(String address, String userAgent, boolean person) {
        this(address, userAgent, person, "", "", "");
    }

    public SourceNetwork source() {
        return SourceNetwork.of(address);
    }

    public CheckVisitorData withGuess(String region) {
        return new CheckVisitorData(address, userAgent, person, region, tapReceipt, browserSecret);
    }

    public CheckVisitorData withTap(String receipt) {
        return new CheckVisitorData(address, userAgent, person, guessedRegion, receipt, browserSecret);
    }

    public CheckVisitorData withBrowser(String secret) {
        return new CheckVisitorData(address, userAgent, person, guessedRegion, tapReceipt, secret);
    }

    /** @param header looks up a request header; null when it was not sent */
    public static CheckVisitorData of(String method, String address, UnaryOperator<@Nullable String> header) {
        String userAgent = Optional.ofNullable(header.apply("User-Agent")).orElse("");
        userAgent = userAgent.substring(0, Math.min(userAgent.length(), USER_AGENT_CHARACTERS_MAX));
        boolean ahead = says(header, "Sec-Purpose", "prefetch")
                || says(header, "Purpose", "prefetch")
                || says(header, "X-Purpose", "preview")
                || says(header, "X-Moz", "prefetch");
        boolean person = !method.equals("HEAD")
                && !ahead
                && BROWSER.matcher(userAgent).matches()
                && !MACHINE.matcher(userAgent.toLowerCase(Locale.ROOT)).find();
        return new CheckVisitorData(address, userAgent, person);
    }

    private static boolean says(UnaryOperator<@Nullable String> header, String name, String word) {
        return Optional.ofNullable(header.apply(name))
                .map(value -> value.toLowerCase(Locale.ROOT).contains(word))
                .orElse(false);
    }

    @Override
    public String toString() {
        return "a visit";
    }
}
