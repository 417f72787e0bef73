package com.jitrace.launcher.cli;

import com.jitrace.launcher.home.RunningLauncher;
import com.jitrace.launcher.server.ReadinessProbe;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a running installation says of itself. Each check throws with the fault and its section of the manual. */
final class InstallationHealthChecks {
    private static final int READY = 200;
    private static final int CONNECT_MILLIS_MAX = 5_000;

    private final String address;
    private final Optional<ReadinessProbe.Answer> answer;
    private final Path manual;

    private InstallationHealthChecks(String address, Optional<ReadinessProbe.Answer> answer, Path manual) {
        this.address = address;
        this.answer = answer;
        this.manual = manual;
    }

    /** Empty while the port is closed, as it is during a start and a stop. */
    static Optional<InstallationHealthChecks> ask(RunningLauncher launcher, Path archive) {
        return launcher.address()
                .filter(InstallationHealthChecks::listens)
                .map(address -> new InstallationHealthChecks(
                        address, new ReadinessProbe(address).health(), archive.resolve("docs/operate/monitoring.md")));
    }

    private static boolean listens(String address) {
        URI server = URI.create(address);
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), CONNECT_MILLIS_MAX);
            return true;
        } catch (IOException e) {
            // a frozen server's queue of connections fills up, and further ones then time out
            return e instanceof SocketTimeoutException;
        }
    }

    String checkReadiness() {
        ReadinessProbe.Answer given = answer.orElseThrow(
                () -> fault("The server at " + address + " has its port open and does not answer", "jitracedown"));
        if (given.status() != READY) {
            String causes = Stream.of("start", "database", "keys", "chain", "blocks")
                    .flatMap(entry -> faultOf(entry).map(why -> entry + ": " + why).stream())
                    .collect(Collectors.joining("; "));
            throw fault(
                    "Not ready at " + address + " (" + (causes.isEmpty() ? "status " + given.status() : causes) + ")",
                    "jitracenotready");
        }
        return "ready at " + address;
    }

    void checkDatabase() {
        faultOf("database").ifPresent(why -> {
            throw fault("The running service says that it " + why, "jitracedatabasedown");
        });
    }

    void checkChain() {
        faultOf("chain").or(() -> faultOf("standstill")).ifPresent(why -> {
            throw fault("No record becomes final: " + why, "jitracechainstandsstill");
        });
    }

    /** Empty while the service cannot count them, because it starts or its database fails. */
    Optional<String> validators() {
        return faultOf("validators");
    }

    String checkValidators(String count) {
        if (faultOf("validatorsMissing").isPresent()) {
            throw fault(count, "jitracevalidatormissing");
        }
        return count;
    }

    /** The text of this entry of the answer, unless it is "ok". */
    private Optional<String> faultOf(String entry) {
        Pattern text = Pattern.compile("\"" + entry + "\"\\s*:\\s*\"((?:[^\"\\\\]|\\\\.)*+)\"");
        return answer.flatMap(given -> text.matcher(given.body()).results().findFirst())
                .map(found -> found.group(1))
                .filter(said -> !said.equals("ok"));
    }

    private StartFailedException fault(String what, String section) {
        return new StartFailedException(what.replaceFirst("\\.$", "") + ". See " + manual + "#" + section);
    }
}
