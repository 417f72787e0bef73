package com.jitrace.app.web.console.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TraceTreeDrawingTest {
    @Test
    void aLabelIsCutToWhatTheBoxHolds() {
        assertThat(TraceTreeDrawing.shortened("7F3KQ/12 Shaft")).isEqualTo("7F3KQ/12 Shaft");
        assertThat(TraceTreeDrawing.shortened("x".repeat(38))).hasSize(38);
        assertThat(TraceTreeDrawing.shortened("x".repeat(39))).isEqualTo("x".repeat(37) + "…");
        assertThat(TraceTreeDrawing.shortened("中".repeat(19))).isEqualTo("中".repeat(19));
        assertThat(TraceTreeDrawing.shortened("中".repeat(20))).isEqualTo("中".repeat(18) + "…");
    }

    @Test
    void whatIsWrittenIntoTheDrawingIsEscaped() {
        TraceTreeDrawing.Stop stop =
                new TraceTreeDrawing.Stop(-1, 0, "<b>&", "\"title\"", "/console/trace.xhtml?of=a&b", false, false);
        assertThat(TraceTreeDrawing.of(List.of(stop), "<t>", "<d>"))
                .contains("&lt;b&gt;&amp;", "of=a&amp;b")
                .doesNotContain("<b>", "<t>", "<d>");
    }
}
