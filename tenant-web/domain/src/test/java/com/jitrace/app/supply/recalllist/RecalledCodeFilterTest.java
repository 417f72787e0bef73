package com.jitrace.app.supply.recalllist;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecalledCodeFilterTest {
    @Test
    void itWritesTheVectorOfTheSpecification() {
        RecalledCodeFilter filter =
                new RecalledCodeFilter(Stream.of("7F3KQXSJM1BPHGQSPCDN", "7F3KQK0PCNC5J1HKDMC9", "7F3KQHS7E4Q9Y547NWR6")
                        .map(Code::new)
                        .mapToLong(RecalledCodeFilter::hash)
                        .toArray());
        assertThat(filter.bytes()).asHexString().isEqualToIgnoringCase("09f99ec44a951a6d2e33");
        assertThat(filter.json().whole("bits")).isEqualTo(26);
    }
}
