package com.jitrace.app.consumer.push;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.apps.webpush.WebPushHybridDecrypt;
import com.google.crypto.tink.subtle.EllipticCurves;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.testing.TestApplication;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** A push service on the loopback address, with browsers that decrypt by Tink. */
public final class TestPushService implements AutoCloseable {
    private static final EllipticCurves.CurveType CURVE = EllipticCurves.CurveType.NIST_P256;
    private static final EllipticCurves.PointFormatType POINT = EllipticCurves.PointFormatType.UNCOMPRESSED;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Device> devices = new ConcurrentHashMap<>();
    private final Set<Integer> connections = ConcurrentHashMap.newKeySet();

    /** @param latency of each answer */
    public TestPushService(Duration latency) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                Device device = Objects.requireNonNull(
                        devices.get(exchange.getRequestURI().getPath()));
                byte[] body = exchange.getRequestBody().readAllBytes();
                connections.add(exchange.getRemoteAddress().getPort());
                if (device.status == 201) {
                    device.inbox.add(Map.entry(exchange.getRequestHeaders(), body));
                }
                LockSupport.parkNanos(latency.toNanos());
                exchange.sendResponseHeaders(device.status, -1);
            }
        });
        server.start();
    }

    public int connections() {
        return connections.size();
    }

    public Device subscribe(String serverKey) throws GeneralSecurityException {
        Device device = new Device("/" + devices.size(), serverKey);
        devices.put(device.path, device);
        return device;
    }

    private String origin() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** A browser with a subscription. */
    public final class Device {
        private final String path;
        private final String serverKey;
        private final KeyPair keys;
        private final byte[] auth = new byte[16];
        private final Queue<Map.Entry<Headers, byte[]>> inbox = new ConcurrentLinkedQueue<>();
        private volatile int status = 201;

        private Device(String path, String serverKey) throws GeneralSecurityException {
            this.path = path;
            this.serverKey = serverKey;
            keys = EllipticCurves.generateKeyPair(CURVE);
            new Random(path.hashCode()).nextBytes(auth);
        }

        public String address() throws GeneralSecurityException {
            Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
            return origin() + path + " "
                    + base64.encodeToString(
                            EllipticCurves.pointEncode(CURVE, POINT, ((ECPublicKey) keys.getPublic()).getW()))
                    + " " + base64.encodeToString(auth);
        }

        public void answer(int next) {
            status = next;
        }

        /** Checks and decrypts what came since the last call. */
        public List<JsonObject> take() throws GeneralSecurityException {
            List<JsonObject> all = new ArrayList<>();
            for (var message = inbox.poll(); message != null; message = inbox.poll()) {
                check(message.getKey());
                all.add(json(new WebPushHybridDecrypt.Builder()
                        .withAuthSecret(auth)
                        .withRecipientPublicKey((ECPublicKey) keys.getPublic())
                        .withRecipientPrivateKey((ECPrivateKey) keys.getPrivate())
                        .build()
                        .decrypt(message.getValue(), null)));
            }
            return all;
        }

        private void check(Headers headers) throws GeneralSecurityException {
            assertThat(headers.getFirst("Content-Encoding")).isEqualTo("aes128gcm");
            assertThat(headers.getFirst("TTL")).containsOnlyDigits();
            String authorization = Objects.requireNonNull(headers.getFirst("Authorization"));
            assertThat(authorization).startsWith("vapid t=").endsWith(", k=" + serverKey);
            String[] token = authorization.replaceAll("vapid t=|,.*", "").split("\\.", -1);
            Base64.Decoder base64 = Base64.getUrlDecoder();
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initVerify(EllipticCurves.getEcPublicKey(CURVE, POINT, base64.decode(serverKey)));
            signature.update((token[0] + "." + token[1]).getBytes(StandardCharsets.US_ASCII));
            assertThat(signature.verify(base64.decode(token[2]))).isTrue();
            JsonObject claims = json(base64.decode(token[1]));
            assertThat(claims.getString("aud")).isEqualTo(origin());
            Instant now = TestApplication.running().clock().instant();
            assertThat(Instant.ofEpochSecond(claims.getJsonNumber("exp").longValue()))
                    .isBetween(now, now.plus(Duration.ofDays(1)));
        }
    }

    private static JsonObject json(byte[] bytes) {
        return JsonFactory.read(new String(bytes, StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
