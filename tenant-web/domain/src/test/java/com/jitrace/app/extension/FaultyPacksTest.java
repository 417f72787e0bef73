package com.jitrace.app.extension;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.spi.Finding;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.PassportView;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Report;
import com.jitrace.spi.Unit;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.Values;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A pack that throws, loops or returns too much in any of its methods holds up no caller. */
class FaultyPacksTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(30);
    private static final ProcessStep STEP = new ProcessStep(
            "sell", Instant.EPOCH, "", "", new ProcessStep.Party("p", "", true), Optional.empty(), Values.NONE);
    private static final ItemContext CONTEXT = new ItemContext(
            new ItemContext.Product("0", "Tea", Values.NONE),
            Optional.empty(),
            ItemContext.Status.SOLD,
            Set.of(),
            List.of(STEP),
            Map.of(),
            Values.NONE,
            Instant.EPOCH,
            LocalDate.EPOCH);
    /** The methods that are called after the start. */
    private static final Map<String, BiConsumer<PackCaller, PackItemView>> CALLS = Map.ofEntries(
            Map.entry(
                    "checkTogether",
                    (calls, item) -> assertThat(calls.checkProduct(item.pack().productFields(), Map.of()))
                            .map(Problem::code)
                            .containsExactly(PackCaller.NOT_CHECKED)),
            Map.entry(
                    "checkStep",
                    (calls, item) -> assertThat(calls.checkStep(item, STEP))
                            .map(PackFinding::severity)
                            .containsExactly(Finding.Severity.WARN)),
            Map.entry(
                    "reactTo",
                    (calls, item) -> assertThat(calls.reactTo(item))
                            .map(PackFinding::code)
                            .containsExactly(PackCaller.NOT_CHECKED)),
            Map.entry(
                    "verdictReasons",
                    (calls, item) -> assertThat(calls.verdictReasons(item))
                            .map(PackFinding::severity)
                            .containsExactly(Finding.Severity.STOP)),
            Map.entry(
                    "consumerSections",
                    (calls, item) ->
                            assertThat(calls.consumerSections(item, List.of())).isEmpty()),
            Map.entry(
                    "electronicLabel",
                    (calls, item) ->
                            assertThat(calls.electronicLabel(item, List.of())).isEmpty()),
            Map.entry(
                    "passportDocument",
                    (calls, item) -> assertThat(calls.passportDocument(
                                    item.pack(),
                                    "flat",
                                    new PassportView("", "", "item", false, Instant.EPOCH, Values.NONE)))
                            .isEmpty()),
            Map.entry(
                    "labelLines",
                    (calls, item) ->
                            assertThat(calls.labelLines(item, Locale.ENGLISH)).isEmpty()),
            Map.entry(
                    "reportRows",
                    (calls, item) -> assertThat(calls.reportRows(
                                    item,
                                    new Report("r", "r", List.of("c")),
                                    new Report.Goods("A/1", 1),
                                    Locale.ENGLISH))
                            .isEmpty()),
            Map.entry(
                    "labelVintage",
                    (calls, item) -> assertThat(calls.labelVintage(item)).isEmpty()),
            Map.entry("requiresQrCode", PackCaller::requiresQrCode));

    private final IndustryPackRunner industryPackRunner = new IndustryPackRunner(Clock.systemUTC());
    private final Semaphore end = new Semaphore(0);

    @AfterEach
    void endTheLoops() {
        end.release(Short.MAX_VALUE);
        industryPackRunner.close();
    }

    static Stream<String> methods() {
        return Stream.of(IndustryPack.class.getMethods()).map(Method::getName).sorted();
    }

    private static IndustryPack pack(String faulty, Supplier<?> fault) {
        return (IndustryPack) Proxy.newProxyInstance(
                IndustryPack.class.getClassLoader(),
                new Class<?>[] {IndustryPack.class},
                (proxy, method, arguments) -> method.getName().equals(faulty)
                        ? fault.get()
                        : method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments) : "tea");
    }

    private static PackItemView item(InstalledPackRegistry installedPackRegistry) {
        return new PackItemView(new EnabledPack(installedPackRegistry.all().getFirst(), Values.NONE, false), CONTEXT);
    }

    private List<?> hang() {
        end.acquireUninterruptibly();
        return List.of();
    }

    private IndustryPackRunner.PackFault provoke(String method, Duration limit, Supplier<?> fault) {
        BiConsumer<PackCaller, PackItemView> call = CALLS.get(method);
        if (method.equals("template")) {
            return provokeByTemplate(limit, fault);
        }
        boolean atStart = call == null && !method.equals("passport");
        InstalledPackRegistry installedPackRegistry =
                new InstalledPackRegistry(List.of(pack(method, fault)), industryPackRunner, atStart ? limit : LONG);
        if (atStart) {
            assertThat(installedPackRegistry.all()).isEmpty();
        } else if (call == null) {
            assertThat(new PackPassportDefinitionCache(
                                    installedPackRegistry,
                                    TestApplication.running().the(EnabledPackCache.class),
                                    limit)
                            .ofPack("tea"))
                    .isEmpty();
        } else {
            call.accept(new PackCaller(installedPackRegistry, limit), item(installedPackRegistry));
        }
        assertThat(industryPackRunner.faults()).hasSize(1);
        return industryPackRunner.faults().getFirst();
    }

    private IndustryPackRunner.PackFault provokeByTemplate(Duration limit, Supplier<?> fault) {
        InstalledPackRegistry installedPackRegistry =
                new InstalledPackRegistry(List.of(pack("template", fault)), industryPackRunner, LONG);
        assertThat(installedPackRegistry.template("tea", limit)).isEmpty();
        assertThat(industryPackRunner.faults()).hasSize(1);
        return industryPackRunner.faults().getFirst();
    }

    @ParameterizedTest
    @MethodSource("methods")
    void anErrorIsNoted(String method) {
        assertThat(provoke(method, LONG, () -> {
                            throw new StackOverflowError();
                        })
                        .cause())
                .isEqualTo("StackOverflowError");
    }

    @ParameterizedTest
    @MethodSource("methods")
    void aLoopIsLeftBehind(String method) {
        assertThat(provoke(method, SHORT, this::hang).cause()).isEqualTo("> 30 ms");
    }

    static Stream<String> callsForLists() {
        return CALLS.keySet().stream()
                .filter(method -> !Set.of("labelVintage", "requiresQrCode").contains(method));
    }

    @ParameterizedTest
    @MethodSource("callsForLists")
    void tooMuchIsNotRead(String method) {
        assertThat(provoke(method, LONG, () -> Collections.nCopies(Integer.MAX_VALUE, ""))
                        .cause())
                .isEqualTo("PackAnswerTooLargeException");
    }

    @Test
    void aMethodThatHangsIsNotCalledAgainWhileTheOthersGoOn() {
        AtomicInteger begun = new AtomicInteger();
        InstalledPackRegistry installedPackRegistry = new InstalledPackRegistry(
                List.of(pack("verdictReasons", () -> {
                    begun.incrementAndGet();
                    return hang();
                })),
                industryPackRunner,
                LONG);
        new PackCaller(installedPackRegistry, SHORT).verdictReasons(item(installedPackRegistry));
        PackCaller patient = new PackCaller(installedPackRegistry, LONG);

        assertThat(patient.verdictReasons(item(installedPackRegistry))).hasSize(1);
        assertThat(patient.checkStep(item(installedPackRegistry), STEP)).isEmpty();
        assertThat(begun.get()).isLessThan(2);
        assertThat(industryPackRunner.faults()).singleElement().matches(fault -> fault.hanging() && fault.count() == 2);
    }

    @Test
    void valuesKeepTheirLabelsWhenThePackIsGone() {
        Databases databases = TestApplication.running().the(Databases.class);
        IndustryPack tea = pack(
                "lotAttributes",
                () -> List.of(
                        ProductAttribute.optional("height", "Height", new ValueType.WholeNumber(0, 9000))
                                .in(new Unit("MTR", "m")),
                        ProductAttribute.optional("shaded", "Shaded", new ValueType.YesNo())));
        new PackFieldLabelStore(
                        new InstalledPackRegistry(List.of(tea), industryPackRunner, LONG),
                        databases,
                        TestApplication.running().the(PackFieldLabelRepository.class))
                .start((name, work) -> {});

        PackFieldLabelStore packFieldLabelStore = new PackFieldLabelStore(
                new InstalledPackRegistry(List.of(), industryPackRunner, LONG),
                databases,
                TestApplication.running().the(PackFieldLabelRepository.class));
        assertThat(packFieldLabelStore.of(
                        new BrandPacks(List.of(), List.of(), BrandOwnRulePack.NONE),
                        Map.of("tea.height", "800", "tea.shaded", "yes"),
                        Language.CHINESE))
                .containsExactly(new LabelledValue("Height", "800\u00a0m"), new LabelledValue("Shaded", "是"));
    }

    @Test
    void noOtherPackageTouchesAPack() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(one -> !one.toString().contains("/extension/"))
                    .toList()) {
                assertThat(Files.readString(file)).as(file.toString()).doesNotContain(IndustryPack.class.getName());
            }
        }
    }
}
