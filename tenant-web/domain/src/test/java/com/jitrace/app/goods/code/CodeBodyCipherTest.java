package com.jitrace.app.goods.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.bouncycastle.crypto.fpe.FPEFF1Engine;
import org.bouncycastle.crypto.params.FPEParameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.junit.jupiter.api.Test;

class CodeBodyCipherTest {
    private static final int RUNS = 20_000;

    @Test
    void itIsTheFf1OfBouncyCastleForEveryKeyTweakAndBody() {
        Random random = new Random(38);
        for (int n = 0; n < RUNS; n++) {
            byte[] key = new byte[32];
            random.nextBytes(key);
            byte[] tweak = new byte[random.nextInt(50)];
            random.nextBytes(tweak);
            byte[] body = new byte[Code.BODY_SYMBOLS];
            for (int i = 0; i < body.length; i++) {
                body[i] = (byte) random.nextInt(32);
            }
            CodeBodyCipher cipher = new CodeBodyCipher(key, tweak);
            FPEFF1Engine reference = new FPEFF1Engine();
            reference.init(true, new FPEParameters(new KeyParameter(key), 32, tweak));
            byte[] expected = new byte[body.length];
            reference.processBlock(body, 0, body.length, expected, 0);
            assertThat(cipher.encrypt(halves(body))).isEqualTo(halves(expected));
            assertThat(cipher.decrypt(halves(expected))).isEqualTo(halves(body));
        }
    }

    private static CodeBodyCipher.Body halves(byte[] symbols) {
        long left = 0;
        long right = 0;
        for (int i = 0; i < symbols.length / 2; i++) {
            left = left << 5 | symbols[i];
            right = right << 5 | symbols[symbols.length / 2 + i];
        }
        return new CodeBodyCipher.Body(left, right);
    }
}
