package com.jitrace.launcher.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class MailServerSettingsTest {
    private static final Map<String, String> GOOD = Map.of(
            "JITRACE_MAIL_SERVER",
            "smtp://mail.example:587",
            "JITRACE_MAIL_FROM",
            "trace@mail.example",
            "JITRACE_MAIL_PER_MINUTE",
            "600",
            "JITRACE_MAIL_USER",
            "trace",
            "JITRACE_MAIL_PASSWORD",
            "hidden");

    @Test
    void theSettingsReachTheApplicationAndThePasswordIsNotPrinted() {
        LauncherSettings settings = LauncherSettings.from(name -> GOOD.getOrDefault(name, ""));
        assertThat(settings.web().on(1).mail().environment()).isEqualTo(GOOD);
        assertThat(settings.toString()).doesNotContain("hidden");
    }

    @Test
    void aWrongSettingIsNamed() {
        Map.of(
                        "JITRACE_MAIL_SERVER",
                        "smtp://a:hidden@mail.example",
                        "JITRACE_MAIL_FROM",
                        "",
                        "JITRACE_MAIL_USER",
                        "",
                        "JITRACE_MAIL_PER_DAY",
                        "10,000",
                        "JITRACE_MAIL_PER_MINUTE",
                        "0")
                .forEach((wrong, value) -> assertThatThrownBy(() -> MailServerSettings.read(
                                name -> name.equals(wrong) ? value : GOOD.getOrDefault(name, "")))
                        .hasMessageContaining(wrong)
                        .hasMessageNotContaining("hidden"));
    }

    @Test
    void xoauth2TakesThePlaceOfThePassword() {
        Map<String, String> all = new HashMap<>(GOOD);
        UnaryOperator<String> lookUp = name -> all.getOrDefault(name, "");
        all.put("JITRACE_MAIL_TOKEN_URL", "http://login.example/token");
        assertThatThrownBy(() -> MailServerSettings.read(lookUp)).hasMessageContaining("JITRACE_MAIL_CLIENT_ID");
        all.putAll(Map.of("JITRACE_MAIL_CLIENT_ID", "app", "JITRACE_MAIL_CLIENT_SECRET", "hidden"));
        assertThatThrownBy(() -> MailServerSettings.read(lookUp)).hasMessageContaining("must look like https://");
        all.put("JITRACE_MAIL_TOKEN_URL", "https://login.example/a-1/oauth2/v2.0/token");
        assertThatThrownBy(() -> MailServerSettings.read(lookUp)).hasMessageContaining("no JITRACE_MAIL_PASSWORD");
        all.put("JITRACE_MAIL_PASSWORD", "");
        assertThat(MailServerSettings.read(lookUp).environment()).isEqualTo(all);
        assertThat(MailServerSettings.read(lookUp).toString()).doesNotContain("hidden");
    }
}
