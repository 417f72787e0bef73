package com.jitrace.launcher.server;

import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.server.PayaraProcess.NotDeployed;
import com.jitrace.launcher.trouble.StartFailedException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Waits until the application answers in a server that was just started. */
record DeploymentWaiter(ChildProcess server, BooleanSupplier answers, Duration answersWithin) {
    private static final Duration BOOTS_WITHIN = Duration.ofSeconds(300);

    /** Counted from the end of the boot, when the port should be open. */
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(120);

    private static final Pattern NOTHING_DEPLOYED = Pattern.compile("Deployed\\\\?\": \\[(\\s|\\\\n)*\\]");
    private static final int ENDED_BY_SIGNAL_ABOVE = 128;

    DeploymentWaiter(ChildProcess server, BooleanSupplier answers) {
        this(server, answers, ANSWERS_WITHIN);
    }

    /** Empty if the application answers. */
    Optional<NotDeployed> await(StartTimeout timeout) {
        timeout.await(BOOTS_WITHIN, server::logTail, () -> !server.alive() || bootFinished() || answers.getAsBoolean());
        boolean deployed = DeadlinePoller.await(
                        bootFinished() ? answersWithin : BOOTS_WITHIN,
                        () -> !server.alive() || nothingDeployed() || answers.getAsBoolean())
                && !nothingDeployed();
        if (!server.alive()) {
            if (server.end().orElse(0) > ENDED_BY_SIGNAL_ABOVE) {
                // no pack is to blame
                throw new StartFailedException(
                        "The server was killed while it started, perhaps for lack of memory (log: " + server.logFile()
                                + ")");
            }
            return failure("the server ended: ", false);
        } else if (deployed) {
            return Optional.empty();
        }
        boolean silent =
                bootFinished() && !nothingDeployed() && !Thread.currentThread().isInterrupted();
        return failure(silent ? "the server started but does not answer: " : "", silent);
    }

    private Optional<NotDeployed> failure(String what, boolean silent) {
        String log = server.logTail();
        return Optional.of(new NotDeployed(what + PayaraProcess.firstTrouble(log), log, silent));
    }

    private boolean bootFinished() {
        String log = server.logTail();
        return log.contains(" ready in ") || log.contains("Deployed 0 archive(s)");
    }

    /** At the end of its boot the server lists what it has deployed. */
    private boolean nothingDeployed() {
        return NOTHING_DEPLOYED.matcher(server.logTail()).find();
    }
}
