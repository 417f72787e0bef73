package com.jitrace.app.outbound;

import com.jitrace.app.outbound.OutboundException.Reason;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** One exchange by Apache HttpClient, on a connection of its own, so that nothing passes from one organisation's call to another's. */
record HttpCall(OutboundGuard.NameLookup names, ProxySelector proxies, SSLContext tls) implements DnsResolver {
    private static final int HEADERS_MAX = 100;
    private static final int HEADER_BYTES_MAX = 16_384;

    /** Leaves time for the host's next address. */
    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(7);

    OutboundResponse send(OutboundRequest request) throws OutboundException {
        CloseableHttpClient client = client(Timeout.of(request.timeout()));
        try {
            return send(client, request);
        } finally {
            client.close(CloseMode.GRACEFUL);
        }
    }

    /** The connection stays open if the answer was read to its end. */
    static OutboundResponse send(CloseableHttpClient client, OutboundRequest request) throws OutboundException {
        HttpUriRequestBase call = new HttpUriRequestBase(
                request.method(), URI.create(request.address().toASCIIString()));
        request.headers().forEach(call::setHeader);
        if (request.body().length > 0) {
            call.setEntity(new ByteArrayEntity(request.body(), null));
        }
        // a socket's timeout does not end an answer that trickles in
        CompletableFuture<Boolean> late = new CompletableFuture<Boolean>()
                .completeOnTimeout(true, request.timeout().toMillis(), TimeUnit.MILLISECONDS);
        var unused = late.thenRun(call::cancel);
        try {
            OutboundResponse answer = read(client.executeOpen(null, call, null), request.answerBytesMax());
            // closing the answer would read it to its end
            call.cancel();
            return answer;
        } catch (IOException | IllegalStateException e) {
            throw new OutboundException(late.isDone() ? Reason.TIMEOUT : reason(e), e);
        } finally {
            late.complete(false);
        }
    }

    private static Reason reason(Exception failure) {
        return switch (failure) {
            case InterruptedIOException e -> Reason.TIMEOUT;
            case SSLException e -> Reason.CERTIFICATE;
            case UnknownHostException e -> Reason.UNKNOWN_HOST;
            default -> Reason.UNREACHABLE;
        };
    }

    private static OutboundResponse read(ClassicHttpResponse response, int bytesMax) throws IOException {
        Map<String, String> headers = new HashMap<>();
        for (Header header : response.getHeaders()) {
            headers.merge(
                    header.getName().toLowerCase(Locale.ROOT), header.getValue(), (first, next) -> first + ", " + next);
        }
        HttpEntity body = response.getEntity();
        return new OutboundResponse(
                response.getCode(),
                headers,
                body == null ? new byte[0] : body.getContent().readNBytes(bytesMax));
    }

    CloseableHttpClient client(Timeout timeout) {
        Http1Config limits = Http1Config.custom()
                .setMaxHeaderCount(HEADERS_MAX)
                .setMaxLineLength(HEADER_BYTES_MAX)
                .build();
        return HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setDnsResolver(this)
                        .setTlsSocketStrategy(new DefaultClientTlsStrategy(
                                tls, HostnameVerificationPolicy.BOTH, new DefaultHostnameVerifier()))
                        .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                                .http1Config(limits)
                                .responseParserFactory(new DefaultHttpResponseParserFactory(limits))
                                .build())
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(CONNECT_TIMEOUT)
                                .setSocketTimeout(timeout)
                                .build())
                        .build())
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setAuthenticationEnabled(false)
                        .setProtocolUpgradeEnabled(false)
                        .build())
                .setProxySelector(proxies)
                .setUserAgent("JiTrace")
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement()
                .disableContentCompression()
                .build();
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        return names.addresses(host).toArray(InetAddress[]::new);
    }

    @Override
    public String resolveCanonicalHostname(String host) {
        return host;
    }
}
