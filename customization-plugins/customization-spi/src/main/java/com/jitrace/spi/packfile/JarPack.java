package com.jitrace.spi.packfile;

import com.jitrace.spi.Act;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.Finding;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pack whose fields, steps and simple rules are in a {@link BundledFile}. For a rule that needs Java, override the {@code checkStep} or
 * {@code verdictReasons} that takes the circumstances, and add to the findings of {@code super}.
 */
public abstract class JarPack implements IndustryPack {
    private final BundledFile file;

    protected JarPack(BundledFile file) {
        this.file = file;
    }

    @Override
    public List<ProductAttribute> attributes() {
        return file.pack().attributes();
    }

    @Override
    public List<ProductAttribute> lotAttributes() {
        return file.pack().lotAttributes();
    }

    @Override
    public List<ProductAttribute> stepAttributes(Act act) {
        return file.pack().stepAttributes(act);
    }

    @Override
    public List<BusinessStep> businessSteps() {
        return file.pack().businessSteps();
    }

    @Override
    public List<ProductAttribute> settings() {
        return file.pack().settings();
    }

    @Override
    public final List<Finding> checkStep(ProcessStep step, ItemContext item) {
        return checkStep(step, item, Circumstances.NONE);
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances circumstances) {
        return file.pack().checkStep(step, file.withDefaults(item), circumstances);
    }

    @Override
    public final List<Finding> verdictReasons(ItemContext item) {
        return verdictReasons(item, Circumstances.NONE);
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item, Circumstances circumstances) {
        return file.pack().verdictReasons(file.withDefaults(item), circumstances);
    }

    @Override
    public Optional<String> template() {
        return Optional.of(PackFileWriter.write(new BrandTemplate(this, file).file()));
    }

    /** The fact {@code step.back}, for rules in Java. */
    public static boolean goesBack(ProcessStep step, ItemContext item) {
        return FactValues.goesBack(step, item);
    }

    /** Both lists in their order, except that findings with the last codes come at the end. */
    protected static List<Finding> joined(List<Finding> first, List<Finding> second, String... lastCodes) {
        List<String> last = List.of(lastCodes);
        return Stream.concat(first.stream(), second.stream())
                .sorted(Comparator.comparingInt(
                        finding -> last.indexOf(finding.text().key())))
                .toList();
    }
}
