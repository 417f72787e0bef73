package com.jitrace.app.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ByteSizeFormatTest {
    @Test
    void anAmountIsSaidInTheUnitThatFitsIt() {
        assertThat(ByteSizeFormat.ofBytes(1)).isEqualTo("1 B");
        assertThat(ByteSizeFormat.ofBytes(999)).isEqualTo("999 B");
        assertThat(ByteSizeFormat.ofBytes(1_000)).isEqualTo("1 kB");
        assertThat(ByteSizeFormat.ofBytes(119_700)).isEqualTo("120 kB");
        assertThat(ByteSizeFormat.ofBytes(999_499)).isEqualTo("999 kB");
        assertThat(ByteSizeFormat.ofBytes(999_500)).isEqualTo("1.0 MB");
        assertThat(ByteSizeFormat.ofBytes(52_428_800)).isEqualTo("52.4 MB");
    }
}
