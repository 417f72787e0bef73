package com.jitrace.app.extension;

import com.jitrace.spi.Section;
import java.math.BigDecimal;
import java.util.List;

/**
 * A pack's section in the words of one language.
 *
 * @param language BCP 47
 */
public record PackPageSection(String title, String language, List<Block> blocks) {
    public sealed interface Block {}

    public record Paragraph(String text) implements Block {}

    public record Rows(List<LabelledValue> rows) implements Block {}

    public record Grid(List<String> columns, List<List<String>> rows) implements Block {}

    /** @param points oldest first */
    public record Curve(String label, String unit, List<Section.Point> points, List<BigDecimal> limits)
            implements Block {}

    public record Anchor(String text, String address) implements Block {}
}
