package com.jitrace.launcher.validators;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.process.ChildRefusal;
import com.jitrace.launcher.settings.LauncherSettings.Application;
import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * All validators except the first, which runs inside the application. Each is a process of {@code chain.jar}. A process that ends is restarted, unless it needs a person;
 * meanwhile the chain goes on as long as a quorum is running.
 */
public final class ValidatorProcesses implements AutoCloseable {
    private static final Duration MADE_WITHIN = Duration.ofSeconds(60);
    private static final long KEEPER_STOPS_MILLIS_MAX = 5_000;

    private final List<ValidatorSupervisor> beside;
    private final ScheduledExecutorService keeper;

    private ValidatorProcesses(List<ValidatorSupervisor> beside, ScheduledExecutorService keeper) {
        this.beside = beside;
        this.keeper = keeper;
    }

    /** Throws if the number of validators does not match the data folder. Changes nothing. */
    public static void check(DataFolder folder, Application application) {
        new LocalValidatorFolders(folder.root()).isMadeFor(application.validators());
        if (application.validators() > 1 && Files.notExists(application.chainJar())) {
            throw new StartFailedException("Validators beside the application need " + application.chainJar()
                    + ", which is not there: build it with ./mvnw -Prun verify, or name it with JITRACE_CHAIN_JAR");
        }
    }

    /**
     * Creates the chain if there is none, and starts every validator. Does not wait until they answer.
     *
     * @param seen height that the database has seen; no validator votes before it has that
     */
    public static ValidatorProcesses start(
            DataFolder folder, Application application, long seen, Consumer<String> say) {
        LocalValidatorFolders chain = new LocalValidatorFolders(folder.root());
        boolean made = chain.isMadeFor(application.validators());
        if (!made && application.validators() > 1) {
            make(folder, application);
            say.accept("made a chain with " + application.validators() + " validators");
        }
        ScheduledExecutorService keeper = Executors.newSingleThreadScheduledExecutor(work -> {
            Thread thread = new Thread(work, "jitrace-validators");
            thread.setDaemon(true);
            return thread;
        });
        Map<String, String> settings = Map.of(
                "JITRACE_CHAIN_CREATE",
                "false",
                "JITRACE_CHAIN_SEEN",
                Long.toString(seen),
                "JITRACE_CHAIN_CLOSED",
                Boolean.toString(application.governance().closed()));
        List<ValidatorSupervisor> beside = IntStream.rangeClosed(2, application.validators())
                .mapToObj(number -> new ValidatorSupervisor(
                        "validator-" + number,
                        new ValidatorCommandLine(folder, application.chainJar(), chain.homeOf(number)),
                        settings,
                        keeper,
                        say))
                .toList();
        beside.forEach(ValidatorSupervisor::start);
        return new ValidatorProcesses(beside, keeper);
    }

    /** Creates the chain before the application does, which would create one with a single validator. The operators are the same. */
    private static void make(DataFolder folder, Application application) {
        ValidatorCommandLine program = new ValidatorCommandLine(folder, application.chainJar(), folder.root());
        ChildProcess making = ChildProcess.start(new ChildProcess.Order(
                "chain",
                program.command("beside", String.valueOf(application.validators())),
                program.environment(Map.of(
                        "JITRACE_CHAIN_OPERATORS",
                        String.valueOf(application.governance().operators()),
                        "JITRACE_CHAIN_ORIGIN",
                        application.governance().origin())),
                folder.log("chain-made"),
                MADE_WITHIN));
        folder.remember(making);
        OptionalInt code = making.end();
        folder.forget(making);
        if (code.isEmpty() || code.getAsInt() != 0) {
            throw new StartFailedException("A chain with " + application.validators()
                    + " validators could not be made: "
                    + String.join("\n", ChildRefusal.lines(making.logTail())) + " (log: "
                    + making.logFile() + ")");
        }
    }

    public List<ChildProcess> processes() {
        return beside.stream()
                .flatMap(validator -> validator.process().stream())
                .toList();
    }

    /** Returns when all processes have ended. */
    @Override
    public void close() {
        keeper.shutdownNow();
        try {
            if (!keeper.awaitTermination(KEEPER_STOPS_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("a validator is still being started");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            for (int i = beside.size() - 1; i >= 0; i--) {
                beside.get(i).stop();
            }
        }
    }
}
