package com.jitrace.app.exchange.route.transport;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.SftpAddress;
import com.jitrace.app.outbound.OutboundGuard;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.config.keys.FilePasswordProvider;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.sftp.client.SftpClientFactory;

/** One connection to a route's SFTP server, which must show the route's host key before it gets a secret. */
final class SftpConnection implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration OPEN_MAX = Duration.ofMinutes(5);

    private final SshClient client = SshClient.setUpDefaultClient();
    private final IntegrationRoute route;

    /** The fingerprints that the server has shown, by their key types. */
    private final Map<String, String> shownKeys = new ConcurrentSkipListMap<>();

    private volatile String keyType;

    /** @param keyType of the host key that is asked for first, or "" */
    SftpConnection(IntegrationRoute route, String keyType) {
        this.keyType = keyType;
        this.route = route;
    }

    /** Returns the route's folder. */
    Path connect(OutboundGuard guard) throws IOException {
        SftpAddress address = SftpAddress.read(route.setting("sftp-address")).orElseThrow();
        InetSocketAddress checked = guard.checkedAddress(address.host(), address.port());
        start();
        ClientSession session = open(address.user(), checked);
        return SftpClientFactory.instance()
                .createSftpFileSystem(session)
                .getDefaultDir()
                .resolve(address.folder());
    }

    /** That of the route's host key, once it is connected. */
    String keyType() {
        return keyType;
    }

    /** A server has a key of each type and shows one for a connection, so each is asked for until one has the route's fingerprint. */
    private ClientSession open(String user, InetSocketAddress server) throws IOException {
        int shownBefore;
        do {
            shownBefore = shownKeys.size();
            client.setSignatureFactories(client.getSignatureFactories().stream()
                    .sorted(Comparator.comparingInt(
                            algorithm -> rank(KeyUtils.getCanonicalKeyType(algorithm.getName()))))
                    .toList());
            // as digits, because the library would resolve a name again
            ClientSession session = client.connect(user, server.getAddress().getHostAddress(), server.getPort())
                    .verify(CONNECT_TIMEOUT)
                    .getSession();
            if (signIn(session)) {
                return session;
            }
        } while (shownKeys.size() > shownBefore);
        throw new IntegrationRouteException(
                "routes.host-key",
                shownKeys.entrySet().stream()
                        .map(key -> key.getValue() + " (" + key.getKey() + ")")
                        .collect(Collectors.joining(", ")));
    }

    private int rank(String type) {
        if (shownKeys.containsKey(type)) {
            return 2;
        }
        return type.equals(keyType) ? 0 : 1;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the timer ends with the client
    private void start() {
        // by default the library would use the keys and settings in this server's own ~/.ssh
        client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        client.setServerKeyVerifier((session, server, key) -> {
            String fingerprint = KeyUtils.getFingerPrint(key);
            keyType = KeyUtils.getKeyType(key);
            shownKeys.put(keyType, fingerprint);
            return fingerprint.equals(route.setting("sftp-host-key"));
        });
        CoreModuleProperties.NIO_WORKERS.set(client, 1);
        CoreModuleProperties.IDLE_TIMEOUT.set(client, IDLE_TIMEOUT);
        client.start();
        client.getScheduledExecutorService().schedule(() -> client.close(true), OPEN_MAX.toSeconds(), TimeUnit.SECONDS);
    }

    /** False if the server showed another key. */
    private boolean signIn(ClientSession session) throws IOException {
        if (route.setting("sftp-private-key").isEmpty()) {
            session.addPasswordIdentity(route.setting("sftp-password"));
        } else {
            privateKeys(session).forEach(session::addPublicKeyIdentity);
        }
        try {
            session.auth().verify(CONNECT_TIMEOUT);
            return true;
        } catch (IOException e) {
            if (shownKeys.isEmpty()) {
                throw e;
            }
            if (shownKeys.containsValue(route.setting("sftp-host-key"))) {
                throw new IntegrationRouteException("routes.sign-in-refused");
            }
            return false;
        }
    }

    private Iterable<KeyPair> privateKeys(ClientSession session) {
        try (InputStream text =
                new ByteArrayInputStream(route.setting("sftp-private-key").getBytes(StandardCharsets.UTF_8))) {
            return Optional.ofNullable(SecurityUtils.loadKeyPairIdentities(
                            session, NamedResource.ofName(route.id()), text, FilePasswordProvider.EMPTY))
                    .orElseThrow(() -> new IntegrationRouteException("routes.private-key"));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IntegrationRouteException("routes.private-key");
        }
    }

    @Override
    public void close() {
        client.stop();
    }
}
