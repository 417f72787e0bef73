package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.Running;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One more node of a network, made and started with the commands of the manual. */
final class JoinedNode implements AutoCloseable {
    private static final Pattern KEY = Pattern.compile("key for the operators: (\\S+)");
    private static final Pattern PEER = Pattern.compile("chain\\.jar peer <its home> (.*)");
    private static final long STOPS_SECONDS_MAX = 30;

    private final String key;
    private final Process node;

    private JoinedNode(String key, Process node) {
        this.key = key;
        this.node = node;
    }

    /** @param home of the new node; @param others homes of all other nodes */
    static JoinedNode join(Path home, List<Path> others) throws IOException {
        String said = ValidatorProcesses.run(
                command("join", home.toString(), others.get(0).toString()));
        String peer = find(PEER, said);
        for (Path other : others) {
            String[] words = (other + " " + peer.strip()).split("\\s+");
            String[] command = new String[words.length + 1];
            command[0] = "peer";
            System.arraycopy(words, 0, command, 1, words.length);
            ValidatorProcesses.run(command(command));
        }
        ProcessBuilder builder = new ProcessBuilder(command("node"))
                .redirectErrorStream(true)
                .redirectOutput(new File(home.toFile(), "node.log"));
        builder.environment().put("JITRACE_HOME", home.toString());
        return new JoinedNode(find(KEY, said), builder.start());
    }

    static String[] command(String... words) {
        String[] command = new String[words.length + 4];
        command[0] = Path.of(System.getProperty("java.home"), "bin/java").toString();
        command[1] = "-Xmx128m";
        command[2] = "-jar";
        command[3] = Running.root().resolve("chain-ejb/target/chain.jar").toString();
        System.arraycopy(words, 0, command, 4, words.length);
        return command;
    }

    private static String find(Pattern wanted, String said) {
        Matcher found = wanted.matcher(said);
        if (!found.find()) {
            throw new AssertionError("no \"" + wanted + "\" in: " + said);
        }
        return found.group(1);
    }

    String key() {
        return key;
    }

    String name() {
        return key.replaceFirst("\\+.*", "");
    }

    @Override
    public void close() {
        node.destroy();
        try {
            if (!node.waitFor(STOPS_SECONDS_MAX, TimeUnit.SECONDS)) {
                node.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
