package com.jitrace.app.organisation.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class DerivedKeysTest {
    @Test
    void theVectorsOfTheSpecificationHold() {
        DerivedKeys keys = new DerivedKeys(
                HexFormat.of().parseHex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"));
        ProductId product = new ProductId("e45f3f1c21e53df27f1607fe3d9e54da");

        assertThat(HexFormat.of().formatHex(keys.batchKey(new BatchRef("7F3KQ"))))
                .isEqualTo("1a8d6e026084680a1b7ab086313d46d95dc968da7c65736d20b8d508add195f7");
        assertThat(keys.productId("09506000134352")).isEqualTo(product);
        assertThat(keys.salted(CanonicalJson.EMPTY.with("reason", "Glass").with("remedy", "Return it"))
                        .text("salt"))
                .isEqualTo("9b09fd1520144a31d4969d4a9ec1908a");
        assertThat(keys.gtinOf(product)).contains("09506000134352");
        assertThat(keys.gtinOf(new ProductId("a".repeat(32)))).isEmpty();
    }
}
