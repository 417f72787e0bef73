package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The launcher as a process of its own, like a user starts it, with its output and exit code. */
final class LauncherProcess implements AutoCloseable {
    /** The addresses follow the line "ready after", so that one is too early. */
    private static final String LAST_LINE = "Ctrl-C stops it";

    private static final Duration STARTS_WITHIN = Duration.ofSeconds(300);
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(120);

    private final Process process;
    private final Path output;
    private final Path home;
    private final boolean fromTemplate;
    private final long begun = System.nanoTime();

    private LauncherProcess(Process process, Path output, Path home, boolean fromTemplate) {
        this.process = process;
        this.output = output;
        this.home = home;
        this.fromTemplate = fromTemplate;
    }

    /** @param settings by environment name; the port is free unless given */
    static LauncherProcess start(Path home, Map<String, String> settings) throws IOException {
        boolean fromTemplate = Running.copyDemo(home, settings);
        Path output = Files.createTempFile("launcher", ".out");
        ProcessBuilder builder =
                new ProcessBuilder(command(settings)).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().putAll(environment(home, settings));
        ServerStarts.count();
        return new LauncherProcess(builder.start(), output, home, fromTemplate);
    }

    private static List<String> command(Map<String, String> settings) {
        String ours = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        // another checkout is started by its own launcher
        String classPath = settings.containsKey("JITRACE_ROOT")
                ? settings.get("JITRACE_ROOT") + "/platform-ear/launcher/target/classes" + File.pathSeparator + ours
                : ours;
        // background jobs of a shell ignore Ctrl-C, and so do their children; a user's launcher does not
        List<String> command = new ArrayList<>(List.of(
                "/usr/bin/env",
                "--default-signal=INT",
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath));
        String war = System.getProperty("jitrace.war", "");
        if (!war.isEmpty()) {
            command.add("-Djitrace.war=" + war);
        }
        command.add("com.jitrace.launcher.Launcher");
        return command;
    }

    private static Map<String, String> environment(Path home, Map<String, String> settings) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "JITRACE_ROOT",
                Running.root().toString(),
                "JITRACE_HOME",
                home.toString(),
                "JITRACE_PORT",
                "0",
                "JITRACE_JVM_OPTIONS",
                Running.SHORT_LIVED));
        environment.putAll(settings);
        return environment;
    }

    /** Waits until everything runs; fails with the output if the launcher ends. */
    LauncherProcess ready() throws IOException {
        DeadlinePoller.await(STARTS_WITHIN, () -> !process.isAlive() || said().contains(LAST_LINE));
        assertThat(said()).contains(LAST_LINE);
        System.out.println("launcher: ready after "
                + Duration.ofNanos(System.nanoTime() - begun).toMillis() + " ms");
        if (fromTemplate) {
            DemoTemplate.address(home, url());
        }
        return this;
    }

    /** Waits for the end. */
    int exitCode() {
        try {
            assertThat(process.waitFor(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS))
                    .as("ends; said so far:\n%s", said())
                    .isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        return process.exitValue();
    }

    /** Sends the signal of Ctrl-C. */
    void interrupt() {
        signal("INT", process.pid());
    }

    void kill() {
        signal("KILL", process.pid());
    }

    /** Kills the launcher before its children, because a launcher that saw a child die would stop the others in order. */
    void killEverything() throws IOException {
        List<ProcessHandle> children = processes(home).values().stream()
                .flatMap(id -> ProcessHandle.of(id).stream())
                .toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        assertThat(exitCode()).as("killed by SIGKILL").isEqualTo(137);
    }

    static void signal(String name, long pid) {
        List<String> command = List.of("/bin/kill", "-" + name, Long.toString(pid));
        try {
            assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    String said() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The text after {@code before} on the line that has it. */
    String word(String before) {
        return said().lines()
                .filter(line -> line.contains(before))
                .map(line -> line.substring(line.indexOf(before) + before.length())
                        .strip()
                        .split("\\s")[0])
                .findFirst()
                .orElseThrow(() -> new AssertionError("'" + before + "' was not said:\n" + said()));
    }

    String url() {
        return "http" + word("  http").replaceFirst("/$", "");
    }

    /** Process ids by name, from the launcher's file. */
    static Map<String, Long> processes(Path home) throws IOException {
        Map<String, Long> ids = new HashMap<>();
        for (String line : Files.readAllLines(home.resolve("run/processes"))) {
            String[] words = line.split(" ");
            ids.put(words[0], Long.parseLong(words[1]));
        }
        return ids;
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            process.destroy();
            exitCode();
        }
    }
}
