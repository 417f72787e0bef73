package com.jitrace.app.measurement;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.editing.PackRuleWording;
import com.jitrace.app.extension.editing.RuleOperandReader;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.SpecificationText;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.packfile.Operand;
import com.jitrace.spi.packfile.PackFile;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random values in all spellings. {@code MeasuredValueDoorsIT} sends them through requests and files. */
class MeasuredValuePropertyTest {
    private static final long SEED = 20_270_109;

    private final Random random = new Random(SEED);

    private String anyKind() {
        return WrittenQuantity.KINDS.get(random.nextInt(WrittenQuantity.KINDS.size()));
    }

    @Test
    void aValueIsReadAsItsQuantityAndOnlyATwofoldNumberIsRefused() {
        int refused = 0;
        for (int round = 0; round < 5_000; round++) {
            String kind = anyKind();
            boolean comma = random.nextBoolean();
            WrittenQuantity written = WrittenQuantity.of(random, kind, random.nextInt(5), comma);
            DecimalMark shown = comma ? DecimalMark.COMMA : DecimalMark.POINT;
            DecimalMark mark = random.nextBoolean() ? shown : DecimalMark.UNKNOWN_WITH_SEMICOLONS;
            MeasuredReading reading = new MeasuredValueReader(
                            MeasuredQuantity.withoutLimits(WrittenQuantity.unitOf(kind), 9), mark)
                    .read(
                            random.nextBoolean()
                                    ? MeasuredText.of(written.withUnit())
                                    : MeasuredText.of(written.number(), written.unit()));
            if (mark != shown && reading instanceof MeasuredReading.Unreadable error) {
                assertThat(error.cause()).as(written.toString()).isEqualTo(UnreadableCause.NUMBER_AMBIGUOUS);
                refused++;
            } else {
                written.assertIs(
                        reading instanceof MeasuredReading.Read read
                                ? read.value().written()
                                : reading.toString(),
                        "round " + round);
            }
        }
        assertThat(refused).isBetween(100, 1_000);
    }

    @Test
    void aSpecificationAndARuleReadTheirLimitsAlike() {
        RuleOperandReader rules =
                new RuleOperandReader(new PackRuleWording(PackFile.EMPTY, Map.of(), Texts.in(Language.ENGLISH)));
        for (int round = 0; round < 500; round++) {
            String kind = anyKind();
            String unit = WrittenQuantity.unitOf(kind);
            WrittenQuantity written = WrittenQuantity.of(random, kind, 2, random.nextBoolean());
            SpecificationText.Reading line = SpecificationText.read("a；" + written.withUnit() + "；；；" + unit);
            if (!written.sign().isEmpty()) {
                assertThat(line).as("a bound is no nominal value").isInstanceOf(SpecificationText.Unread.class);
                continue;
            }
            NominalValue target =
                    ((SpecificationText.Read) line).characteristics().getFirst().target();
            written.assertIs(target.shown(), "specification");
            written.assertIs(
                    ((Operand.Constants) rules.limit(written.withUnit(), unit))
                            .values()
                            .getFirst(),
                    "limit");
        }
    }
}
