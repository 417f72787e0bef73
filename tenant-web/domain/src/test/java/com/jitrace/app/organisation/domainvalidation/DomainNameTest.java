package com.jitrace.app.organisation.domainvalidation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DomainNameTest {
    @ParameterizedTest
    @CsvSource({
        "https://www.maker.example/, maker.example",
        "HTTP://Maker.example:8443/wines?year=2021#top, maker.example",
        "www.maker.example, maker.example",
        "maker.example., maker.example",
        "' maker.example ', maker.example",
        "mei@maker.example, maker.example",
        "https://shop.maker.example, shop.maker.example",
        "www.example, www.example",
        "https://www.m\u00fcller.example/, xn--mller-kva.example",
        "no domain, no domain",
        "a..b, a..b",
    })
    void itIsTakenOutOfWhatAPersonTyped(String typed, String domain) {
        assertThat(DomainName.in(typed)).isEqualTo(domain);
    }
}
