package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Running;
import com.jitrace.launcher.process.DeadlinePoller;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Debian's nginx on loopback, with one server block. */
public record Nginx(Process process, int port) implements AutoCloseable {
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(30);
    private static final Path STREAM_MODULE = Path.of("/usr/lib/nginx/modules/ngx_stream_module.so");
    private static final Pattern SAMPLE = Pattern.compile("```nginx\n(.*?)```", Pattern.DOTALL);

    public static Nginx start(Path folder, int port, String server) throws IOException {
        return start(folder, port, "", "", server);
    }

    /** With a block that passes TCP on. */
    public static Nginx withStream(Path folder, int port, String stream) throws IOException {
        DebianPackage.file(STREAM_MODULE, "libnginx-mod-stream");
        return start(folder, port, "load_module " + STREAM_MODULE + ";", stream, "");
    }

    private static Nginx start(Path folder, int port, String modules, String stream, String server) throws IOException {
        Path configuration = Files.writeString(folder.resolve("nginx.conf"), """
            %4$s daemon off;
            user %3$s;
            pid %1$s/nginx.pid;
            worker_processes 1;
            events { worker_connections 1024; } %5$s
            http {
              access_log off;
              client_body_temp_path %1$s/body;
              proxy_temp_path %1$s/proxy;
              fastcgi_temp_path %1$s/fastcgi;
              uwsgi_temp_path %1$s/uwsgi;
              scgi_temp_path %1$s/scgi;
              %2$s
            }
            """.formatted(
                        folder,
                        server.replace("/var/log/nginx", folder.toString()),
                        System.getProperty("user.name"),
                        modules,
                        stream));
        Path program = DebianPackage.program("nginx", "nginx-light");
        Process process = new ProcessBuilder(
                        program.toString(),
                        "-e",
                        folder.resolve("error.log").toString(),
                        "-c",
                        configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("nginx.out").toFile())
                .start();
        Nginx nginx = new Nginx(process, port);
        assertThat(DeadlinePoller.await(ANSWERS_WITHIN, () -> !process.isAlive() || nginx.answers())
                        && process.isAlive())
                .as("nginx runs; it said: %s", Files.readString(folder.resolve("nginx.out")))
                .isTrue();
        return nginx;
    }

    /** The manual's sample for nginx, with this test's own values in place of the manual's. */
    static String sample(String page, Map<String, String> values) throws IOException {
        Matcher sample = SAMPLE.matcher(Files.readString(Running.root().resolve(page)));
        assertThat(sample.find()).as("%s has a sample for nginx", page).isTrue();
        String text = sample.group(1);
        for (Map.Entry<String, String> value : values.entrySet()) {
            assertThat(text).as("the sample for nginx").contains(value.getKey());
            text = text.replace(value.getKey(), value.getValue());
        }
        return text;
    }

    private boolean answers() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
