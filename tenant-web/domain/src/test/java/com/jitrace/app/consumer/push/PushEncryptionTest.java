package com.jitrace.app.consumer.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class PushEncryptionTest {
    private static final String KEY =
            "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
    private static final String WRITTEN = "https://Push.example:443/a " + KEY + " BTBZMqHH6r4Tts7J_aSIgg";

    @Test
    void theExampleOfRfc8291ComesOut() {
        Base64.Decoder base64 = Base64.getUrlDecoder();
        assertThat(PushEncryption.encrypt(
                        PushAddress.read(WRITTEN).orElseThrow(),
                        "When I grow up, I want to be a watermelon".getBytes(StandardCharsets.UTF_8),
                        new BigInteger(1, base64.decode("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")),
                        base64.decode("DGv6ra1nlYgDCS1FRnbzlw")))
                .isEqualTo(
                        base64.decode(
                                "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6Tlz"
                                        + "AC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN"));
    }

    @Test
    void anAddressNeedsAPointOnTheCurveAndAWholeSecret() {
        assertThat(PushAddress.read(WRITTEN).map(PushAddress::origin)).contains("https://push.example");
        assertThat(List.of(
                        WRITTEN.replace("sr7N", "sr8N"),
                        WRITTEN.replace("SIgg", ""),
                        WRITTEN.replace("/a ", "/| "),
                        ""))
                .allMatch(written -> PushAddress.read(written).isEmpty());
    }
}
