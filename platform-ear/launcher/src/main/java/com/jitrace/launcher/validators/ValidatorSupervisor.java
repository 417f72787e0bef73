package com.jitrace.launcher.validators;

import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.process.ChildRefusal;
import com.jitrace.launcher.process.PortOwnerFinder;
import com.jitrace.launcher.process.ShellCommands;
import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Keeps one validator running. When the process ends, it is restarted after a pause, which grows while the process keeps ending early. One whose folder needs a person stays stopped until a new node is in its place. */
final class ValidatorSupervisor {
    static final long PAUSE_MILLIS_MIN = 1_000;
    static final long PAUSE_MILLIS_MAX = 10_000;

    /** After a process has run this long, the next pause is the shortest again. */
    private static final long UP_MILLIS = 60_000;

    private static final long NANOS_A_MILLI = 1_000_000;
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(20);

    /** The exit code of {@code chain.jar node} if its folder cannot be used. */
    private static final int NEEDS_A_PERSON = 78;

    private static final String ADDRESS = "127.0.0.1";

    private final String name;
    private final ValidatorCommandLine program;
    private final Map<String, String> settings;
    private final ScheduledExecutorService keeper;
    private final Consumer<String> say;
    private Optional<ChildProcess> running = Optional.empty();
    private long pauseMillis;
    private long startedNanos;

    ValidatorSupervisor(
            String name,
            ValidatorCommandLine program,
            Map<String, String> settings,
            ScheduledExecutorService keeper,
            Consumer<String> say) {
        this.name = name;
        this.program = program;
        this.settings = settings;
        this.keeper = keeper;
        this.say = say;
    }

    synchronized void start() {
        if (program.folder().stopping()) {
            return;
        }
        startedNanos = System.nanoTime();
        try {
            int port = PortOwnerFinder.choose(ADDRESS, 0);
            ChildProcess child = ChildProcess.start(new ChildProcess.Order(
                    name,
                    program.command("node", String.valueOf(port)),
                    program.environment(settings),
                    program.folder().log(name),
                    STOPS_WITHIN));
            if (running.isPresent()) {
                program.folder().replace(running.get(), child);
            } else {
                program.folder().remember(child);
            }
            running = Optional.of(child);
            say.accept(name + " is process " + child.identity().pid() + " and answers at http://" + ADDRESS + ":" + port
                    + "/chain/network");
            child.death().thenAcceptBoth(child.ended(), (how, code) -> {
                if (code == NEEDS_A_PERSON) {
                    sayRemedy(child);
                } else {
                    died(how);
                }
            });
        } catch (StartFailedException e) {
            died(String.valueOf(e.getMessage()));
        }
    }

    private void sayRemedy(ChildProcess child) {
        Path chain = program.home().resolve("chain");
        Path aside = chain.resolveSibling("chain.lost-" + child.identity().pid());
        say.accept(String.join(
                "\n",
                name + " needs a person and is not started again: "
                        + String.join("\n", ChildRefusal.lines(child.logTail())),
                "Correct that and restart JiTrace. If its data are lost, never put a copy back, but make a new node:",
                "  " + ShellCommands.words("mv", chain, aside),
                "  "
                        + ShellCommands.jar(
                                program.jar(),
                                "join",
                                program.home(),
                                program.folder().root()),
                "The new node then starts by itself. Run the command that this prints for the other nodes. On the page Network, remove"
                        + " the lost validator and add the printed key.",
                "When the lost validator has been removed, run this for each node, also the new one:",
                "  " + ShellCommands.jar(program.jar(), "forget") + " <its home> <lost name>",
                "See docs/operate/validators.md#a-lost-validator"));
        startWhenReplaced(aside, chain.resolve("genesis.json"));
    }

    /** A restart of JiTrace would stop the whole chain. {@code join} writes the genesis last, so the new folder is whole by then. */
    private void startWhenReplaced(Path aside, Path genesis) {
        if (Files.exists(aside) && Files.exists(genesis)) {
            start();
        } else {
            later(() -> startWhenReplaced(aside, genesis), PAUSE_MILLIS_MIN);
        }
    }

    private synchronized void died(String how) {
        if (program.folder().stopping()) {
            return;
        }
        long ranMillis = (System.nanoTime() - startedNanos) / NANOS_A_MILLI;
        pauseMillis = nextPause(pauseMillis, ranMillis);
        say.accept(how + "; the others go on, it starts again in " + pauseMillis / 1_000 + " s");
        later(this::start, pauseMillis);
    }

    private void later(Runnable work, long millis) {
        try {
            keeper.schedule(work, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            say.accept(name + " is not started again: everything stops");
        }
    }

    static long nextPause(long last, long ranMillis) {
        return last == 0 || ranMillis >= UP_MILLIS ? PAUSE_MILLIS_MIN : Math.min(2 * last, PAUSE_MILLIS_MAX);
    }

    synchronized Optional<ChildProcess> process() {
        return running;
    }

    /** Stops the validator for good. */
    void stop() {
        process().ifPresent(child -> {
            child.stop();
            program.folder().forget(child);
        });
    }
}
