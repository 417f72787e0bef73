package com.jitrace.launcher.server;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One Payara Micro process that runs the application. */
public final class PayaraProcess implements AutoCloseable {
    private static final Duration READY_WITHIN = Duration.ofSeconds(300);
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(60);
    private static final Pattern EXCEPTION =
            Pattern.compile("(Caused by: )?[a-z][\\w.$]*\\.[A-Z][\\w$]*(Exception|Error|Fault)(: .*)?");
    private static final Pattern PACKS =
            Pattern.compile("\"name\"\\s*:\\s*\"packs\"[^{}]*(?:\"data\"\\s*:\\s*)?(\\{[^{}]*\\}|\\})");
    /** The application's exception for databases on which it must not run. */
    private static final Pattern REFUSED = Pattern.compile("StartRefusedException: (.+)");

    /** What does not change by waiting: the node has halted, or the key file is not the right one. */
    private static final Pattern NEVER_READY =
            Pattern.compile("\"(?:chain|keys)\"\\s*:\\s*\"(?!ok\"|not known\")((?:[^\"\\\\]|\\\\.)+)\"");

    private static final Pattern PACK_ID = Pattern.compile("\"([a-z][a-z0-9-]{1,30})\"\\s*:");

    private static final String TEXT_FORMATTER = "com.sun.enterprise.server.logging.ODLLogFormatter";
    private static final String JSON_FORMATTER = "fish.payara.enterprise.server.logging.JSONLogFormatter";
    private static final int METASPACE_MEGABYTES_MAX = 400;

    private final DataFolder folder;
    private final Path application;
    private final Path bootJar;
    private final ChildProcess process;
    private final ReadinessProbe readiness;
    private final ClassDataArchive archive;
    private Optional<ChildProcess> maker = Optional.empty();
    private boolean closed;

    private PayaraProcess(
            DataFolder folder,
            Path application,
            Path bootJar,
            ChildProcess process,
            ReadinessProbe readiness,
            ClassDataArchive archive) {
        this.archive = archive;
        this.folder = folder;
        this.application = application;
        this.bootJar = bootJar;
        this.process = process;
        this.readiness = readiness;
    }

    /**
     * The description of a server to start.
     *
     * @param environment the settings of the application, including secrets, which are passed in no other way
     */
    public record Order(
            DataFolder folder,
            LauncherSettings.Web web,
            LauncherSettings.Application application,
            List<External> furtherServers,
            List<Path> packs,
            Map<String, String> environment) {}

    /** The result of a start. */
    public sealed interface Start {}

    /** The application is deployed and reports that it is ready. */
    public record Ready(PayaraProcess server) implements Start {}

    /**
     * The server ran, but the application could not be deployed. The process was stopped.
     *
     * @param silent whether the server took the application and then did not answer
     */
    public record NotDeployed(String reason, String log, boolean silent) implements Start {}

    public static Start start(Order order, Consumer<String> say) {
        DataFolder folder = order.folder();
        Path war = order.application().war();
        UnpackedPayara unpacked = UnpackedPayara.beside(war, ClassPathJarFinder.payaraMicro(), folder);
        List<Path> plain = ServerLibrarySelector.withoutBeans(war);
        List<Path> classPath = unpacked.classPath(Stream.concat(
                        plain.stream().map(ServerLibrarySelector::realPath), Stream.of(ClassPathJarFinder.connector()))
                .toList());
        ClassDataArchive archive = ClassDataArchive.of(unpacked.root(), classPath, folder);
        ApplicationWorkCopy copy = ApplicationWorkCopy.make(
                war, plain, order.packs(), folder.tmp().resolve("jitrace"), new SecureRandom());
        ChildProcess process = ChildProcess.start(new ChildProcess.Order(
                "micro",
                command(order, copy, unpacked, classPath, archive),
                order.environment(),
                folder.log("micro"),
                STOPS_WITHIN));
        folder.remember(process);
        PayaraProcess server = new PayaraProcess(
                folder,
                copy.folder(),
                classPath.get(0),
                process,
                new ReadinessProbe(order.web().localUrl()),
                archive);
        StartTimeout timeout = new StartTimeout(say);
        try {
            Optional<NotDeployed> failure =
                    new DeploymentWaiter(process, () -> server.readiness.deployed(copy.proof())).await(timeout);
            if (failure.isPresent()) {
                refused(failure.get().log()).ifPresent(sentence -> {
                    throw StartFailedException.lasting(sentence);
                });
                server.close();
                return failure.get();
            }
            server.awaitReadiness(timeout);
            return new Ready(server);
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private static List<String> command(
            Order order,
            ApplicationWorkCopy copy,
            UnpackedPayara unpacked,
            List<Path> classPath,
            ClassDataArchive archive) {
        Path tmp = order.folder().tmp();
        try {
            Path before = Files.write(
                    tmp.resolve("preboot.txt"),
                    PayaraBootCommands.beforeBoot(
                            order.web().bind(), order.web().port(), order.furtherServers()));
            Path after = Files.write(tmp.resolve("postdeploy.txt"), PayaraBootCommands.afterDeployment());
            Path logging = tmp.resolve("logging.properties");
            Files.writeString(logging, logging(order.web().monitors().jsonLog()));
            Path instance = tmp.resolve("micro");
            DataFolder.delete(instance);
            unpacked.configure(instance);
            Path scratch = Files.createDirectories(tmp.resolve("java"));
            List<String> options = new ArrayList<>(archive.options());
            // With fewer than two threads the JDK starts a new thread for each step of a CompletableFuture.
            options.add("-Djava.util.concurrent.ForkJoinPool.common.parallelism="
                    + Math.max(2, Runtime.getRuntime().availableProcessors() - 1));
            // With several threads the server's boot now and then ends in a deadlock of its service locator.
            options.add("-Dorg.glassfish.maxStartupThreads=1");
            options.add("-XX:+UseTransparentHugePages");
            // What outlives a request is mostly cached, and copying it fifteen times makes each pause longer.
            options.add("-XX:MaxTenuringThreshold=2");
            // G1's adaptive threshold falls to the size of the live objects, and it then marks all the time.
            options.addAll(List.of("-XX:-G1UseAdaptiveIHOP", "-XX:InitiatingHeapOccupancyPercent=65"));
            options.addAll(order.application().jvmOptions());
            options.addAll(List.of(
                    // in a heap that is hardly larger than its live objects, the collector marks without a pause
                    "-Xms" + order.application().heapMegabytes() + "m",
                    // each step by which the space for classes grows costs a collection
                    "-XX:MetaspaceSize=" + METASPACE_MEGABYTES_MAX / 2 + "m",
                    "-Xmx" + order.application().heapMegabytes() + "m",
                    "-XX:MaxMetaspaceSize=" + METASPACE_MEGABYTES_MAX + "m",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-Duser.language=en",
                    "-Duser.country=US",
                    "-Duser.timezone=UTC",
                    "-Dfile.encoding=UTF-8",
                    "-Djava.io.tmpdir=" + scratch,
                    "-Djava.awt.headless=true"));
            List<String> java = new ArrayList<>(unpacked.command(options, classPath));
            java.addAll(List.of(
                    "--nohazelcast",
                    "--disablephonehome",
                    "--rootdir",
                    instance.toString(),
                    "--prebootcommandfile",
                    before.toString(),
                    "--postdeploycommandfile",
                    after.toString(),
                    "--logproperties",
                    logging.toString(),
                    "--deploy",
                    copy.folder().toString(),
                    "--contextroot",
                    "/"));
            return java;
        } catch (IOException e) {
            throw new StartFailedException(
                    "The server's files could not be written below " + tmp + ": " + e.getMessage(), e);
        }
    }

    private static String logging(boolean json) throws IOException {
        try (InputStream in = PayaraProcess.class.getResourceAsStream("logging.properties")) {
            String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            return json ? text.replace(TEXT_FORMATTER, JSON_FORMATTER) : text;
        }
    }

    static Optional<String> refused(String log) {
        return REFUSED.matcher(log)
                .results()
                .map(found -> found.group(1).strip())
                .findFirst();
    }

    static Optional<String> neverReady(String health) {
        return NEVER_READY
                .matcher(health)
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    private void awaitReadiness(StartTimeout timeout) {
        boolean ready = timeout.await(
                READY_WITHIN,
                () -> health().orElse(""),
                () -> !process.alive()
                        || readiness
                                .health()
                                .filter(answer -> answer.status() == 200
                                        || neverReady(answer.body()).isPresent())
                                .isPresent());
        if (!process.alive()) {
            throw new StartFailedException("Payara Micro ended while it became ready: "
                    + firstTrouble(process.logTail()) + " (log: " + process.logFile() + ")");
        }
        String said = health().orElse("nothing");
        neverReady(said).ifPresent(why -> {
            throw StartFailedException.lasting("JiTrace cannot run: " + why + " (log: " + process.logFile() + ")");
        });
        if (!ready) {
            throw new StartFailedException("The application is deployed but not ready after " + READY_WITHIN.toSeconds()
                    + " seconds; it says: " + said + " (log: " + process.logFile() + ")");
        }
    }

    /** The first exception in the log with its message, or else the first severe record, in one line. */
    static String firstTrouble(String log) {
        return log.lines()
                .map(String::strip)
                .filter(line -> EXCEPTION.matcher(line).matches() && !line.contains("Exception List with"))
                // the server's wrapper; its cause follows
                .filter(line -> !line.contains("Initialization failed for Singleton"))
                .findFirst()
                .or(() -> log.lines()
                        .filter(line -> line.contains("[SEVERE]") || line.contains("\"SEVERE\""))
                        .findFirst())
                .map(line -> line.substring(line.lastIndexOf("] ") + 1).strip())
                .map(line -> line.length() > 300 ? line.substring(0, 300) + "…" : line)
                .orElse("no reason given");
    }

    /** The present answer of the application's readiness checks; empty if it does not answer. */
    public Optional<String> health() {
        return readiness.health().map(ReadinessProbe.Answer::body);
    }

    /** Ids of the packs that the application has loaded; empty if it has no such check. */
    public Optional<Set<String>> packs() {
        return health().map(PACKS::matcher)
                .filter(Matcher::find)
                .map(found -> PACK_ID.matcher(found.group(1))
                        .results()
                        .map(result -> result.group(1))
                        .collect(Collectors.toSet()));
    }

    /** Shortens later starts. It takes a core for half a minute, so call it when nobody waits for this start any more. */
    public synchronized void archiveClasses() {
        if (!closed) {
            maker = archive.makeInTheBackground();
        }
    }

    public ChildProcess process() {
        return process;
    }

    /** The copy of the application that this server uses. */
    public Path application() {
        return application;
    }

    /** The jar whose manifest names all other jars of the server. */
    public Path bootJar() {
        return bootJar;
    }

    /** Lets running requests finish, and returns when the process has ended. */
    @Override
    public synchronized void close() {
        closed = true;
        maker.ifPresent(ChildProcess::stop);
        process.stop();
        folder.forget(process);
    }
}
