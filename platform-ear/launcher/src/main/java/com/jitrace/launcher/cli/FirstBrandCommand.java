package com.jitrace.launcher.cli;

import com.jitrace.launcher.home.RunningLauncher;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Asks the running application, by a file in the data folder, to admit the installation's first brand. */
public record FirstBrandCommand(String name, String prefixes, String admin, long codes, long days) {
    /** The application may still be starting. */
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(5);

    /** The request has one line for each value, so no value may contain a line break. */
    public FirstBrandCommand {
        name = name.replaceAll("\\s+", " ").strip();
        prefixes = prefixes.replaceAll("[\\s,]+", " ").strip();
        admin = admin.replaceAll("\\s+", " ").strip();
    }

    /** The last line that it prints is the administrator's link. */
    public void run(Path home, Consumer<String> say) {
        RunningLauncher running = RunningLauncher.of(home)
                .orElseThrow(() -> new StartFailedException("JiTrace does not run in " + home + ": start it first"));
        List<String> answer;
        try {
            answer = ask(
                    home.resolve("operators"),
                    List.of(name, prefixes, admin, Long.toString(codes), Long.toString(days)),
                    running);
        } catch (IOException e) {
            throw new StartFailedException("The data folder " + home + " cannot be used: " + e.getMessage(), e);
        }
        if (!answer.getFirst().equals("admitted")) {
            throw new StartFailedException(answer.getLast());
        }
        say.accept(name + " is admitted and has its licence. Open this link within seven days, and choose a password:");
        say.accept(answer.getLast());
    }

    private static List<String> ask(Path folder, List<String> lines, RunningLauncher running) throws IOException {
        Path request = folder.resolve("first-brand.request");
        Path answer = folder.resolve("first-brand.answer");
        // the first start makes the folder
        await(folder, running);
        Files.deleteIfExists(answer);
        Files.move(Files.write(folder.resolve("first-brand.new"), lines), request, StandardCopyOption.ATOMIC_MOVE);
        try {
            await(answer, running);
            return Files.readAllLines(answer);
        } finally {
            Files.deleteIfExists(request);
            Files.deleteIfExists(answer);
        }
    }

    private static void await(Path file, RunningLauncher running) {
        if (!DeadlinePoller.await(
                        ANSWERS_WITHIN,
                        () -> Files.exists(file) || !running.process().alive())
                || Files.notExists(file)) {
            throw new StartFailedException(
                    "JiTrace has not answered. Run this again when bin/jitrace status says that it is ready");
        }
    }
}
