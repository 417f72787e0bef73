package com.jitrace.app.web.testing;

import com.jitrace.spi.Act;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.Finding;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Report;
import com.jitrace.spi.Section;
import com.jitrace.spi.Unit;
import com.jitrace.spi.ValueType;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A pack that uses each part of the interface. For a product whose frame is "broken" it throws. */
@Singleton
public class BikePack implements IndustryPack {
    private static final ProductAttribute FRAME =
            ProductAttribute.required("frame", "frame", ValueType.Choice.of("steel", "broken"));
    private static final ProductAttribute PAINT = ProductAttribute.optional("paint", "paint", ValueType.Text.upTo(20));
    private static final ProductAttribute COLD = ProductAttribute.optional(
                    "cold", "cold", ValueType.Decimal.between("-50", "50", 1))
            .in(new Unit("CEL", "°C"));
    private static final ProductAttribute PASSED = ProductAttribute.required("passed", "passed", new ValueType.YesNo());
    private static final ProductAttribute STRICT = ProductAttribute.optional("strict", "strict", new ValueType.YesNo());
    private static final BusinessStep INSPECT = BusinessStep.of("inspect", "inspect", PASSED);

    @Override
    public String id() {
        return "bike";
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public String name() {
        return "Bicycles";
    }

    @Override
    public Optional<MessageBundle> messages() {
        return Optional.of(new MessageBundle("bike"));
    }

    @Override
    public List<Locale> languages() {
        return List.of(Locale.GERMAN);
    }

    @Override
    public List<ProductAttribute> attributes() {
        return List.of(FRAME);
    }

    @Override
    public List<ProductAttribute> lotAttributes() {
        return List.of(PAINT);
    }

    @Override
    public List<ProductAttribute> stepAttributes(Act act) {
        return act == Act.RECEIVE ? List.of(COLD) : List.of();
    }

    @Override
    public List<BusinessStep> businessSteps() {
        return List.of(INSPECT, BusinessStep.of("repair", "repair").alsoAfterSale());
    }

    @Override
    public List<ProductAttribute> settings() {
        return List.of(STRICT);
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item) {
        if (hasFailed(item) && (step.is(Act.SELL) || step.is(Act.SHIP))) {
            return List.of(Finding.stop("bike.failed"));
        } else if (step.is(Act.RELEASE)
                && item.settings().is(STRICT, "yes")
                && !item.lotValues().has(PAINT)) {
            return List.of(Finding.stop("bike.no-paint"));
        }
        return step
                .values()
                .number(COLD)
                .filter(degrees -> degrees.signum() < 0)
                .map(degrees -> Finding.warn("bike.frost", Phrase.value(COLD, step.values())))
                .stream()
                .toList();
    }

    @Override
    public List<Finding> reactTo(ProcessStep step, ItemContext item) {
        return step.is(INSPECT) ? verdictReasons(item) : List.of();
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item) {
        return hasFailed(item) ? List.of(Finding.stop("bike.failed")) : List.of();
    }

    @Override
    public List<Section> consumerSections(ItemContext item) {
        return List.of(Section.of(
                hasFailed(item) ? "bike.failed" : "title", Section.Rows.of(item.lotValues(), List.of(PAINT))));
    }

    @Override
    public List<Phrase> labelLines(ItemContext item) {
        return List.of(Phrase.of("Ride <safely> & far"));
    }

    @Override
    public List<Report> reports() {
        return List.of(new Report("receipts", "title", List.of("title", "by", "cold")));
    }

    @Override
    public List<List<Phrase>> reportRows(String reportId, ProcessStep step, ItemContext item, Report.Goods goods) {
        return step.is(Act.RECEIVE)
                ? List.of(List.of(
                        Phrase.of(goods.name()), Phrase.of(step.by().name()), Phrase.value(COLD, step.values())))
                : List.of();
    }

    private static boolean hasFailed(ItemContext item) {
        if (item.product().values().is(FRAME, "broken")) {
            throw new IllegalStateException("planted");
        }
        return item.last(INSPECT.id())
                .filter(step -> step.values().is(PASSED, "no"))
                .isPresent();
    }
}
