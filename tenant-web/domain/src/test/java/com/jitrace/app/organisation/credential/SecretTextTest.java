package com.jitrace.app.organisation.credential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestSessions;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretTextTest {
    private final SecretText secret = new SecretText("open sesame");

    @Test
    void aLogDoesNotShowIt() {
        assertThat(Map.of("link", secret).toString()).doesNotContain("sesame");
    }

    @Test
    void neitherASessionNorADatabaseTakesIt() {
        assertThatThrownBy(() -> new ObjectOutputStream(OutputStream.nullOutputStream()).writeObject(secret))
                .isInstanceOf(NotSerializableException.class);
        assertThatThrownBy(() -> TestSessions.inControlTransaction(Sql.of("SELECT ?", secret)::texts))
                .hasStackTraceContaining("SecretText");
    }
}
