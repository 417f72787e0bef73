package com.jitrace.launcher.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MailServerTest {
    private static final Map<String, String> GOOD = Map.of(
            "JITRACE_MAIL_SERVER",
            "smtp://mail.example:587",
            "JITRACE_MAIL_FROM",
            "trace@mail.example",
            "JITRACE_MAIL_USER",
            "trace",
            "JITRACE_MAIL_PASSWORD",
            "hidden");

    @Test
    void theSettingsReachTheApplicationAndThePasswordIsNotPrinted() {
        Settings settings = Settings.from(name -> GOOD.getOrDefault(name, ""));
        assertThat(settings.web().on(1).mail().environment()).isEqualTo(GOOD);
        assertThat(settings.toString()).doesNotContain("hidden");
    }

    @Test
    void aWrongSettingIsNamed() {
        Map.of("JITRACE_MAIL_SERVER", "smtp://a:hidden@mail.example", "JITRACE_MAIL_FROM", "", "JITRACE_MAIL_USER", "")
                .forEach((wrong, value) -> assertThatThrownBy(
                                () -> MailServer.read(name -> name.equals(wrong) ? value : GOOD.getOrDefault(name, "")))
                        .hasMessageContaining(wrong)
                        .hasMessageNotContaining("hidden"));
    }
}
