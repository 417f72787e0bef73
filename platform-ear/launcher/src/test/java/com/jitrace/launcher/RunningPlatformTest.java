package com.jitrace.launcher;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RunningPlatformTest {
    @Test
    void anotherJdkIsRefusedInOneLine() {
        assertThatThrownBy(() -> RunningPlatform.refuseOtherJava(11))
                .hasMessage("JiTrace needs JDK 21 or newer and this is 11: set JAVA_HOME to one");
        assertThatCode(() -> RunningPlatform.refuseOtherJava(21)).doesNotThrowAnyException();
    }
}
