package com.jitrace.acceptance.packs;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.spi.Act;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.Finding;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.Report;
import com.jitrace.spi.packfile.PackFileReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The packs of the last release run on today's interface, and answer as the shipped ones do. */
class ReleasedPacksTest {
    private static final long SEED = 20_270_104;
    private static final int CASES = 5_000;

    /** A released jar sees today's pack interface, and none of today's packs. */
    private static final class OnlyTheInterface extends ClassLoader {
        OnlyTheInterface() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("com.jitrace.spi.") ? Class.forName(name) : super.findClass(name);
        }
    }

    /** The released wine pack has a panel, which the interface no longer knows. */
    static Stream<Named<IndustryPack>> withoutPanels() {
        return ShippedPacks.all().stream()
                .filter(pack -> !pack.getPayload().id().equals("wine"));
    }

    @ParameterizedTest
    @MethodSource("withoutPanels")
    void itAgreesWithItsReleasedJar(IndustryPack pack, @TempDir Path work)
            throws IOException, InterruptedException, ReflectiveOperationException {
        List<URL> classPath = new ArrayList<>();
        for (Path entry : ReleasedPack.classPath(pack.id(), work)) {
            classPath.add(entry.toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new), new OnlyTheInterface())) {
            IndustryPack released = loader.loadClass(pack.getClass().getName())
                    .asSubclass(IndustryPack.class)
                    .getConstructor()
                    .newInstance();
            assertThat(declarations(pack)).isEqualTo(declarations(released));
            assertSameTexts(pack, released);
            assertSameAnswers(pack, released);
        }
    }

    private static List<Object> declarations(IndustryPack pack) {
        return List.of(
                pack.id(),
                pack.name(),
                pack.attributes(),
                pack.lotAttributes(),
                pack.settings(),
                Stream.of(Act.values()).map(pack::stepAttributes).toList(),
                pack.businessSteps(),
                pack.reports(),
                pack.languages(),
                pack.examples(),
                pack.passport(),
                pack.requiresQrCode());
    }

    private static void assertSameTexts(IndustryPack pack, IndustryPack released) {
        Stream.concat(Stream.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE), pack.languages().stream())
                .forEach(language -> assertThat(PackTexts.of(pack, language).all())
                        .isEqualTo(PackTexts.of(released, language).all()));
    }

    private static void assertSameAnswers(IndustryPack pack, IndustryPack released) {
        PackTexts texts = PackTexts.of(pack, Locale.ENGLISH);
        RandomCases cases = new RandomCases(released, SEED);
        Set<String> codes = new TreeSet<>();
        for (int count = 0; count < CASES; count++) {
            RandomCases.Case one = cases.next();
            assertThat(answers(pack, one, texts))
                    .as(() -> "seed " + SEED + ", " + one)
                    .isEqualTo(answers(released, one, texts));
            Map<String, String> typed = cases.values(pack.attributes()).byId();
            assertThat(pack.checkTogether(typed)).isEqualTo(released.checkTogether(typed));
            Stream.concat(pack.checkStep(one.step(), one.item()).stream(), pack.verdictReasons(one.after()).stream())
                    .forEach(finding -> codes.add(finding.text().key()));
        }
        assertThat(codes).as("the cases reach each finding of the pack's file").containsAll(codesInFile(pack));
    }

    private static List<Object> answers(IndustryPack pack, RandomCases.Case one, PackTexts texts) {
        ItemContext after = one.after();
        return List.of(
                said(pack.checkStep(one.step(), one.item(), Circumstances.NONE), texts),
                said(pack.reactTo(one.step(), after), texts),
                said(pack.verdictReasons(after, Circumstances.NONE), texts),
                pack.consumerSections(after),
                pack.electronicLabel(after),
                pack.labelLines(after),
                pack.reportRows(pack.reports().getFirst().id(), one.step(), after, new Report.Goods("7F3KQ/0", 1)));
    }

    private static List<String> said(List<Finding> findings, PackTexts texts) {
        return findings.stream()
                .map(finding -> finding.severity() + " " + finding.text().key() + " " + texts.say(finding.text()))
                .toList();
    }

    private static List<String> codesInFile(IndustryPack pack) {
        try (InputStream file = pack.getClass().getResourceAsStream("pack.json")) {
            return PackFileReader.readTrusted(new String(file.readAllBytes(), StandardCharsets.UTF_8)).rules().stream()
                    .map(rule -> rule.text().in(Locale.ROOT))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
