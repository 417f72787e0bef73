package com.jitrace.app.goods.label;

import com.jitrace.app.label.Gs1Data;
import com.jitrace.app.label.LabelTypesetter;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.LocalisableMessage;
import java.util.List;
import java.util.stream.Stream;

/** Whether a design can be printed for a product and lot, and how it looks. */
public sealed interface LabelPrintCheck {
    /** It fits. */
    final class Printable implements LabelPrintCheck {
        private final ItemLabelLayout layout;
        private final String svg;
        private final List<LocalisableMessage> warnings;

        private Printable(ItemLabelLayout layout, String svg, List<LocalisableMessage> warnings) {
            this.layout = layout;
            this.svg = svg;
            this.warnings = warnings;
        }

        Printable with(LocalisableMessage warning) {
            return new Printable(
                    layout,
                    svg,
                    Stream.concat(warnings.stream(), Stream.of(warning)).toList());
        }

        ItemLabelLayout layout() {
            return layout;
        }

        @Override
        public List<LocalisableMessage> warnings() {
            return warnings;
        }

        /** With a sample code. */
        public String svg() {
            return svg;
        }

        public String svg(LabelItemData item) {
            try (LabelTypesetter typesetter = new LabelTypesetter()) {
                return layout.svg(item, typesetter);
            }
        }

        public double moduleMillimetres() {
            return layout.symbol().module();
        }

        public double letterMillimetres() {
            return layout.serial().size();
        }
    }

    record Unprintable(List<FieldFault> faults) implements LabelPrintCheck {
        static Unprintable of(String field, String key, Object... arguments) {
            return new Unprintable(List.of(FieldFault.of(field, key, arguments)));
        }
    }

    /** What the brand should know before it prints. */
    default List<LocalisableMessage> warnings() {
        return List.of();
    }

    static LabelPrintCheck of(LabelDesign design, LabelCommonData facts) {
        try (LabelTypesetter typesetter = new LabelTypesetter()) {
            List<FieldFault> faults = design.faults(typesetter);
            if (!faults.isEmpty()) {
                return new Unprintable(faults);
            }
            if (!facts.lot().name().isEmpty() && !Gs1Data.canHold(facts.lot().name())) {
                return Unprintable.of("lot", "labels.lot-bad", Gs1Data.VALUE_CHARACTERS_MAX);
            }
            if (design.has(LabelDesign.LabelPart.NAMES)
                    && !typesetter.canPrint(facts.brand() + " " + facts.product())) {
                return Unprintable.of("design", "labels.names-bad");
            }
            return LabelLayoutSearch.best(design, facts, typesetter)
                    .<LabelPrintCheck>map(layout ->
                            new Printable(layout, layout.svg(LabelItemData.SAMPLE, typesetter), layout.warnings()))
                    .orElseGet(() -> Unprintable.of("design", "labels.too-small"));
        }
    }
}
