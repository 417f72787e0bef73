package com.jitrace.app.web.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.PublicKey;
import jakarta.json.JsonObject;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An offline till with one brand's recall list, written from docs/spec/recall-list.md. */
public record TestTill(List<String> batches, int bits, Set<Long> values) {
    /** Fetches the list of a shop's only brand, and checks its signature and its filter's hash. */
    public static TestTill of(ApiClient shop, String brand) {
        JsonObject signed = shop.list("recall-lists").getFirst();
        assertThat(PublicKey.ofBase64(signed.getString("key"))
                        .orElseThrow()
                        .verifies(
                                utf8("jitrace/v1/recall-list\n" + signed.getString("list")),
                                Base64.getDecoder().decode(signed.getString("signature"))))
                .isTrue();
        CanonicalJson list = CanonicalJson.parse(utf8(signed.getString("list")));
        CanonicalJson filter = (CanonicalJson) list.get("filter").orElseThrow();
        byte[] bytes = shop.get("recall-lists/" + brand + "/filter").expect(200).bytes();
        assertThat(Hash.over(bytes).hex()).isEqualTo(filter.text("sha256"));
        return new TestTill(
                list.texts("batches"),
                (int) filter.whole("bits"),
                decode(BitSet.valueOf(bytes), filter.whole("count")));
    }

    public boolean stops(String code) {
        BigInteger hash =
                new BigInteger(Hash.over(utf8("jitrace/v1/recalled\n" + code)).hex(), 16);
        return batches.contains(code.substring(0, 5))
                || values.contains(hash.shiftRight(256 - bits).longValue());
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Set<Long> decode(BitSet filter, long count) {
        Set<Long> values = new HashSet<>();
        long value = 0;
        int at = 0;
        for (long read = 0; read < count; read++) {
            long gap = 0;
            while (filter.get(at++)) {
                gap++;
            }
            for (int bit = 0; bit < 24; bit++) {
                gap = gap * 2 + (filter.get(at++) ? 1 : 0);
            }
            value += gap;
            values.add(value);
        }
        return values;
    }
}
