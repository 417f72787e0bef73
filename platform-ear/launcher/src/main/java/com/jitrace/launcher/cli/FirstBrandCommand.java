package com.jitrace.launcher.cli;

import com.jitrace.launcher.home.RunningLauncher;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Asks the running application, by a file in the data folder, to admit the installation's first brand. */
public final class FirstBrandCommand {
    /** In the order of the request's lines. */
    private static final List<String> OPTIONS = List.of("--name", "--prefix", "--admin", "--codes", "--days");

    private static final Map<String, String> DEFAULTS = Map.of("--codes", "100000000", "--days", "3650");
    private static final String USAGE =
            "usage: first-brand --name \"BRAND\" --prefix GS1-PREFIX --admin SIGN-IN-NAME [--codes NUMBER] [--days NUMBER]";

    /** The application may still be starting. */
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(5);

    private FirstBrandCommand() {}

    /** Returns the exit code; the last line that it says is the administrator's link. */
    public static int run(Path home, List<String> arguments, Consumer<String> say) {
        Optional<List<String>> request = request(arguments);
        if (request.isEmpty()) {
            say.accept(USAGE);
            return CommandLine.WRONG_USE;
        }
        RunningLauncher running = RunningLauncher.of(home)
                .orElseThrow(() -> new StartFailedException("JiTrace does not run in " + home + ": start it first"));
        List<String> answer;
        try {
            answer = ask(home.resolve("operators"), request.get(), running);
        } catch (IOException e) {
            throw new StartFailedException("The data folder " + home + " cannot be used: " + e.getMessage(), e);
        }
        if (!answer.getFirst().equals("admitted")) {
            throw new StartFailedException(answer.getLast());
        }
        say.accept(request.get().getFirst()
                + " is admitted and has its licence. Open this link within seven days, and choose a password:");
        say.accept(answer.getLast());
        return CommandLine.DONE;
    }

    private static Optional<List<String>> request(List<String> arguments) {
        Map<String, String> given = new HashMap<>(DEFAULTS);
        for (int i = 0; i + 1 < arguments.size(); i += 2) {
            String separators = arguments.get(i).equals("--prefix") ? "[\\s,]+" : "\\s+";
            given.put(
                    arguments.get(i),
                    arguments.get(i + 1).replaceAll(separators, " ").strip());
        }
        boolean complete = arguments.size() % 2 == 0
                && given.keySet().equals(Set.copyOf(OPTIONS))
                && DEFAULTS.keySet().stream()
                        .allMatch(number -> given.getOrDefault(number, "").matches("[0-9]{1,18}"));
        return complete
                ? Optional.of(OPTIONS.stream()
                        .map(option -> given.getOrDefault(option, ""))
                        .toList())
                : Optional.empty();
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
