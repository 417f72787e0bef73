package com.jitrace.app.exchange.webhook;

import com.jitrace.app.outbound.OutboundRequest;
import jakarta.json.JsonObjectBuilder;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What it takes to write into one group chat. Both parts are secrets, so they are never shown or logged.
 *
 * @param signingSecret "" if the group asks for no signature
 */
record ChatCredentials(ChatServiceKind format, String address, String signingSecret) {
    /** WeCom takes 2,048 bytes, and the others more. */
    static final int TEXT_BYTES_MAX = 2_000;

    /** WeCom and DingTalk take 20 messages a minute. */
    static final Duration PAUSE = Duration.ofSeconds(4);

    /** Shorter parts of an address are words like "services", which an error's text may need. */
    private static final int SECRET_CHARACTERS_MIN = 12;

    /** All that is shown of an address. */
    static String shown(String address) {
        URI whole = URI.create(address);
        return whole.getScheme() + "://" + whole.getRawAuthority() + "/…";
    }

    /** How many of the first messages fit into one; at least one. */
    int fitting(List<String> messages) {
        int count = 1;
        while (count < messages.size()
                && bytes(format.escaped(String.join("\n\n", messages.subList(0, count + 1)))).length
                        <= TEXT_BYTES_MAX) {
            count++;
        }
        return count;
    }

    /** A signature is valid for an hour, so each attempt makes its own. */
    OutboundRequest request(List<String> messages, Instant now) {
        JsonObjectBuilder body = format.body(messages);
        String target = address;
        if (!signingSecret.isEmpty() && format == ChatServiceKind.DINGTALK) {
            String sign = WebhookSecretStore.hmac(bytes(signingSecret), now.toEpochMilli() + "\n" + signingSecret);
            target += (address.contains("?") ? "&" : "?") + "timestamp=" + now.toEpochMilli() + "&sign="
                    + URLEncoder.encode(sign, StandardCharsets.UTF_8);
        } else if (!signingSecret.isEmpty() && format == ChatServiceKind.FEISHU) {
            body.add("timestamp", Long.toString(now.getEpochSecond()))
                    .add("sign", WebhookSecretStore.hmac(bytes(now.getEpochSecond() + "\n" + signingSecret), ""));
        }
        return OutboundRequest.of(
                "POST",
                URI.create(target),
                Map.of("Content-Type", "application/json; charset=utf-8"),
                bytes(body.build().toString()));
    }

    /** An error page may quote the address, and the log shows the answer. */
    String withoutSecrets(String answer) {
        URI whole = URI.create(address);
        String tail = Stream.of(whole.getRawPath(), whole.getRawQuery(), whole.getPath(), whole.getQuery())
                .filter(Objects::nonNull)
                .collect(Collectors.joining("/"));
        return Stream.concat(
                        Stream.of(tail.split("[/&]")).map(part -> part.substring(part.indexOf('=') + 1)),
                        Stream.of(signingSecret))
                .filter(part -> part.length() >= SECRET_CHARACTERS_MIN)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .reduce(answer, (text, part) -> text.replace(part, "…"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return format + " " + shown(address);
    }
}
