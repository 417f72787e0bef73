package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignLinkDetectorTest {
    @ParameterizedTest
    @CsvSource({
        "HTTPS://Trace.Example/01/1/21/A,trace.example",
        "trace.example/c/A,trace.example",
        "]Q1http://trace.example:8443/c/A,trace.example",
        "https://trace.example@other.example/c/A,other.example",
        "https://other.example\\@trace.example/c/A,other.example",
        "https://tr\u0430ce.example/c/A,xn--trce-63d.example",
        "7F3KQ-00000-00000-00000,",
        "(01)09506000134352(21)A,",
        "/c/A,"
    })
    void theHostIsTheOneThatABrowserWouldOpen(String typed, @Nullable String host) {
        assertThat(ForeignLinkDetector.host(typed)).isEqualTo(Optional.ofNullable(host));
    }
}
