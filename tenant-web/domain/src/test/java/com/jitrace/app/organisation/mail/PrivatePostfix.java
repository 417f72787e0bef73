package com.jitrace.app.organisation.mail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Debian's Postfix with its configuration, queue and one mailbox in a folder of the test. It listens on one port of the loopback address, and has
 * no SMTP client, so it cannot relay. Only root can start it.
 */
final class PrivatePostfix implements AutoCloseable {
    static final Path MASTER = Path.of("/usr/lib/postfix/sbin/master");
    static final String MAILBOX = "reader@post.example";

    private static final Duration WAIT_MAX = Duration.ofSeconds(60);

    private static String services(int port) {
        return """
            127.0.0.1:%d inet n - n - - smtpd
            cleanup unix n - n - 0 cleanup
            qmgr unix n - n 300 1 qmgr
            rewrite unix - - n - - trivial-rewrite
            bounce unix - - n - 0 bounce
            defer unix - - n - 0 bounce
            trace unix - - n - 0 bounce
            proxymap unix - - n - - proxymap
            error unix - - n - - error
            retry unix - - n - - error
            virtual unix - n n - - virtual
            anvil unix - - n - 1 anvil
            postlog unix-dgram n - n - 1 postlogd
            """.formatted(port);
    }

    private static String settings(String more) {
        return """
            compatibility_level = 3.6
            queue_directory = $config_directory/queue
            data_directory = $config_directory/data
            maillog_file = $config_directory/log
            maillog_file_prefixes = $config_directory
            myhostname = mx.post.example
            inet_interfaces = 127.0.0.1
            inet_protocols = ipv4
            mynetworks =
            mydestination =
            alias_maps =
            local_recipient_maps =
            default_transport = error
            relay_transport = error
            local_transport = error
            smtpd_peername_lookup = no
            smtpd_client_event_limit_exceptions =
            smtpd_relay_restrictions = reject_unauth_destination
            smtpd_helo_restrictions = reject_invalid_helo_hostname, reject_non_fqdn_helo_hostname
            virtual_mailbox_domains = post.example
            virtual_mailbox_base = $config_directory/mail
            virtual_mailbox_maps = inline:{%s=reader/}
            virtual_uid_maps = static:65534
            virtual_gid_maps = static:65534
            %s
            """.formatted(MAILBOX, more);
    }

    private final Path folder;
    private final int port;
    private final Process master;

    /** @param moreSettings lines of main.cf */
    PrivatePostfix(Path folder, String moreSettings) throws IOException {
        this.folder = folder;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(folder.resolve("master.cf"), services(port));
        Files.writeString(folder.resolve("main.cf"), settings(moreSettings));
        Files.createFile(folder.resolve("log"));
        createFor("root", "queue/pid");
        createFor("nobody", "mail", "mail/reader", "mail/reader/new");
        createFor("postfix", "data", "queue/private", "queue/public", "queue/incoming", "queue/active");
        createFor("postfix", "queue/deferred", "queue/defer", "queue/bounce", "queue/trace");
        master = new ProcessBuilder(MASTER.toString(), "-c", folder.toString()).start();
        awaitInLog("daemon started", 1);
    }

    private void createFor(String user, String... folders) throws IOException {
        UserPrincipal owner =
                folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user);
        for (String name : folders) {
            Files.setOwner(Files.createDirectories(folder.resolve(name)), owner);
        }
    }

    URI url() {
        return URI.create("smtp://127.0.0.1:" + port);
    }

    /** The letters in the mailbox, once it has this many. */
    List<String> awaitLetters(int count) throws IOException {
        awaitInLog("status=sent", count);
        try (Stream<Path> files = Files.list(folder.resolve("mail/reader/new"))) {
            return files.map(PrivatePostfix::read).toList();
        }
    }

    private void awaitInLog(String words, int times) {
        long end = System.nanoTime() + WAIT_MAX.toNanos();
        while (log().lines().filter(line -> line.contains(words)).count() < times) {
            if (!master.isAlive() || System.nanoTime() > end) {
                close();
                throw new AssertionError("Postfix has not logged " + words + " " + times + " times:\n" + log());
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }

    private String log() {
        return read(folder.resolve("log"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The master ends its own processes. */
    @Override
    public void close() {
        master.destroy();
        master.onExit().join();
    }
}
