package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows docs/customise/first-pack.md: runs each block of commands, and puts each block of code where the line before it says. */
final class PackGuide {
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^(?<before>[^\\n]*)\\n+```(?<language>\\w+)\\n(?<text>.*?)^```$");
    private static final Pattern INSTRUCTION = Pattern.compile("(Add to the class in|Replace) `([^`]+)`:");
    private static final Duration COMMANDS_END_WITHIN = Duration.ofMinutes(8);

    private final Path project;
    private final Path output;
    private final Map<String, String> environment;
    private final List<String> linesOfTheStart = new ArrayList<>();

    /** @param work an empty folder */
    PackGuide(Path work, String site, Path plugins) throws IOException {
        project = Files.createDirectory(work.resolve("project"));
        Path repository = work.resolve("repository");
        output = work.resolve("output");
        String jdk = System.getProperty("java.home");
        environment = Map.of(
                "SITE",
                site,
                "PLUGINS",
                plugins.toString(),
                "JAVA_HOME",
                jdk,
                "PATH",
                jdk + "/bin:" + System.getenv("PATH"),
                // its builds end before the JVM's second compiler would pay
                "MAVEN_OPTS",
                "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                "MAVEN_ARGS",
                "-B -Dmaven.repo.local=" + repository + " -Dmaven.repo.local.tail=" + librariesOfTheBuild(work));
    }

    /** Links to all of the build's local repository but com.jitrace. Maven only reads there, and stores its downloads in the test's folder. */
    private static Path librariesOfTheBuild(Path work) throws IOException {
        Path local = Path.of(
                System.getProperty("jitrace.test.repository", System.getProperty("user.home") + "/.m2/repository"));
        Path links = work.resolve("libraries");
        linkAllBut("com", local, links);
        linkAllBut("jitrace", local.resolve("com"), links.resolve("com"));
        return links;
    }

    private static void linkAllBut(String name, Path from, Path to) throws IOException {
        Files.createDirectory(to);
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(from, folder -> !folder.endsWith(name))) {
            for (Path folder : folders) {
                Files.createSymbolicLink(to.resolve(folder.getFileName()), folder);
            }
        }
    }

    /** Does all up to the restart. */
    void follow() throws IOException, InterruptedException {
        Matcher block = BLOCK.matcher(Files.readString(Running.root().resolve("docs/customise/first-pack.md")));
        while (block.find()) {
            String text = block.group("text");
            switch (block.group("language")) {
                case "sh" -> run(text);
                case "text" -> linesOfTheStart.addAll(text.lines().toList());
                default -> edit(block.group("before"), text);
            }
        }
        assertThat(output).content().containsPattern("Tests run: [1-9]");
        for (String artifact : List.of("customization-spi", "customization-testkit")) {
            assertThat(output)
                    .content()
                    .containsPattern("Downloaded from jitrace: " + environment.get("SITE") + "/sdk/\\S+/" + artifact
                            + "-[0-9.]+jar");
        }
    }

    /** What the guide says that the installation prints after the restart. */
    List<String> linesOfTheStart() {
        return List.copyOf(linesOfTheStart);
    }

    /** The value in the line NAME=value that a command printed. */
    String printedSetting(String name) throws IOException {
        return Files.readAllLines(output).stream()
                .filter(line -> line.startsWith(name + "="))
                .findFirst()
                .orElseThrow()
                .substring(name.length() + 1);
    }

    private void edit(String sentence, String code) throws IOException {
        Matcher instruction = INSTRUCTION.matcher(sentence);
        assertThat(instruction.matches())
                .as("'%s' says where the code goes", sentence)
                .isTrue();
        Path file = project.resolve(instruction.group(2));
        String old = Files.readString(file);
        Files.writeString(
                file,
                instruction.group(1).equals("Replace") ? code : old.substring(0, old.lastIndexOf('}')) + code + "}\n");
    }

    private void run(String commands) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-euc", commands)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().putAll(environment);
        Process shell = builder.start();
        try {
            boolean succeeded =
                    shell.waitFor(COMMANDS_END_WITHIN.toSeconds(), TimeUnit.SECONDS) && shell.exitValue() == 0;
            assertThat(succeeded)
                    .as("%s%n%s", commands, Files.readString(output))
                    .isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
    }
}
