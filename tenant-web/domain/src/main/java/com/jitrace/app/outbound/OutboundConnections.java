package com.jitrace.app.outbound;

import java.util.HashMap;
import java.util.Map;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** Keeps a connection to each server that the guard has allowed, until it is closed. For one thread. */
public final class OutboundConnections implements AutoCloseable {
    private final OutboundGuard guard;
    private final Map<String, CloseableHttpClient> clients = new HashMap<>();

    OutboundConnections(OutboundGuard guard) {
        this.guard = guard;
    }

    /** Like {@link OutboundGuard#sendForExcerpt}. */
    public OutboundResponse sendForExcerpt(OutboundRequest request) throws OutboundException {
        String server =
                request.address().getScheme() + "://" + request.address().getRawAuthority();
        CloseableHttpClient client = clients.get(server);
        if (client == null) {
            client = guard.callTo(request.address()).client(Timeout.of(request.timeout()));
            clients.put(server, client);
        }
        return HttpCall.send(client, request);
    }

    @Override
    public void close() {
        clients.values().forEach(client -> client.close(CloseMode.GRACEFUL));
    }
}
