package com.jitrace.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.spi.Circumstances;
import com.jitrace.spi.Example;
import com.jitrace.spi.Finding;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Report;
import com.jitrace.spi.Section;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.Values;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A sound pack passes the inherited tests, and each planted fault is named. */
class IndustryPackContractTest extends IndustryPackContract {
    private static final ProductAttribute GARDEN =
            ProductAttribute.required("garden", "garden", ValueType.Text.upTo(20));

    private IndustryPack pack = new Tea();

    private static class Tea implements IndustryPack {
        @Override
        public String id() {
            return "tea";
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public String name() {
            return "Tea";
        }

        @Override
        public Optional<MessageBundle> messages() {
            return Optional.of(new MessageBundle("tea"));
        }

        @Override
        public List<ProductAttribute> attributes() {
            return List.of(GARDEN);
        }

        @Override
        public List<Example> examples() {
            return List.of(new Example("Oolong", new Values(Map.of("garden", "Wuyi")), Values.NONE, List.of()));
        }
    }

    @Override
    protected IndustryPack pack() {
        return pack;
    }

    @Test
    void faultyFindingsAreNamed() {
        refuses(item -> List.of(Finding.note("unknown")), "the text unknown");
        refuses(item -> List.of(Finding.note("quoted", "Wuyi")), "apostrophe");
        refuses(item -> List.of(Finding.stop("garden")), "what stops the step release");
        refuses(item -> Collections.nCopies(21, Finding.note("garden")), "the number of findings");
        AtomicInteger calls = new AtomicInteger();
        refuses(item -> List.of(Finding.note("garden", calls.incrementAndGet())), "when asked again");
    }

    private void refuses(Function<ItemContext, List<Finding>> rule, String message) {
        pack = new Tea() {
            @Override
            public List<Finding> checkStep(ProcessStep step, ItemContext item) {
                return rule.apply(item);
            }
        };
        assertThatThrownBy(this::eachExampleIsValidAndNoRuleStopsIt).hasMessageContaining(message);
    }

    @Test
    void aPackLearnsWhoAsksAndTheMarketsAndFiles() {
        FakePlatform platform = new FakePlatform(new Tea() {
                    @Override
                    public List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances asked) {
                        return List.of(Finding.note(
                                "said",
                                step.name() + " " + asked.checkpoint() + " " + asked.markets() + asked.files()));
                    }

                    @Override
                    public List<Finding> verdictReasons(ItemContext item, Circumstances asked) {
                        return List.of(Finding.note("said", asked.files()));
                    }
                })
                .markets("US")
                .in("DE-BY", "Munich");
        assertThat(platform.check("ship")).containsExactly("NOTE ship NONE [US][]");
        assertThat(platform.check("sell")).containsExactly("NOTE sell NONE [DE][]");
        assertThat(platform.finalCheck()).containsExactly("NOTE release FINAL_CHECK [][]");
        assertThat(platform.file("lab").checkAtGate()).containsExactly("NOTE receive GATE [][lab]");
        assertThat(platform.reasons()).containsExactly("NOTE [lab]");
    }

    @Test
    void aTemplateWithASettingFails() {
        pack = new Tea() {
            @Override
            public Optional<String> template() {
                return Optional.of("""
                        {"format": 1, "fields": [{"id": "strict", "of": "setting", "type": "yes-no", "label": "Strict"}]}""");
            }
        };
        assertThatThrownBy(this::aBrandCanCopyTheTemplate).hasMessageContaining("ONLY_IN_JARS");
    }

    @Test
    void aPackThatCountsOnALotFails() {
        pack = new Tea() {
            @Override
            public List<Finding> verdictReasons(ItemContext item) {
                return List.of(Finding.note("garden", item.lot().orElseThrow().label()));
            }
        };
        assertThatThrownBy(this::absentValuesBreakNothing).isInstanceOf(NoSuchElementException.class);
    }

    @Test
    void faultyDeclarationsAreNamed() {
        pack = new Tea() {
            @Override
            public List<ProductAttribute> settings() {
                return List.of(ProductAttribute.optional("garden", "unknown", new ValueType.YesNo()));
            }

            @Override
            public List<Locale> languages() {
                return Collections.nCopies(201, Locale.ENGLISH);
            }
        };
        assertThatThrownBy(this::eachIdHasOneMeaning).hasMessageContaining("ids of attributes");
        assertThatThrownBy(this::eachDeclaredKeyHasATextInBothLanguages).hasMessageContaining("the text unknown");
        assertThatThrownBy(this::declarationsAreWithinTheLimitAndAlwaysTheSame)
                .hasMessageContaining("the number of languages");
    }

    @Test
    void answersThatDoNotFitAreNamed() {
        FakePlatform platform = new FakePlatform(new Tea() {
                    @Override
                    public List<Phrase> labelLines(ItemContext item) {
                        return List.of(Phrase.of("x".repeat(61)));
                    }

                    @Override
                    public List<Section> consumerSections(ItemContext item) {
                        return List.of(Section.of(
                                "garden",
                                new Section.Table(List.of("garden"), Collections.nCopies(501, List.of(Phrase.of(1))))));
                    }

                    @Override
                    public List<Report> reports() {
                        return List.of(new Report("gardens", "garden", List.of("garden")));
                    }

                    @Override
                    public List<List<Phrase>> reportRows(
                            String reportId, ProcessStep step, ItemContext item, Report.Goods goods) {
                        return List.of(List.of());
                    }
                })
                .record("release");
        assertThatThrownBy(platform::labelLines).hasMessageContaining("a label line");
        assertThatThrownBy(platform::sections).hasMessageContaining("rows and points");
        assertThatThrownBy(() -> platform.report("gardens")).hasMessageContaining("a row of the report gardens");
    }

    @Test
    void aTestsOwnMistakesAreNamed() {
        FakePlatform platform = new FakePlatform(pack);
        assertThatThrownBy(() -> platform.record("brew")).hasMessageContaining("has the step brew");
        assertThatThrownBy(() -> platform.lot(Map.of("flush", "1"))).hasMessageContaining("the attributes of the lot");
        assertThatThrownBy(() -> platform.product(Map.of())).hasMessageContaining(Problem.MISSING);
    }
}
