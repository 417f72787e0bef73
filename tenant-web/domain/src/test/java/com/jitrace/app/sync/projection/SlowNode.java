package com.jitrace.app.sync.projection;

import com.jitrace.app.testing.FollowerView;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainHead;
import java.lang.reflect.Proxy;
import java.util.Optional;

/** A follower that gets blocks only while somebody waits for them. A real one catches up faster than a test can look. */
final class SlowNode {
    long height;
    long others;
    long blocksALook;
    boolean hears = true;

    SlowNode(long height, long others) {
        this.height = height;
        this.others = others;
    }

    ChainGateway gateway() {
        return (ChainGateway) Proxy.newProxyInstance(
                SlowNode.class.getClassLoader(),
                new Class<?>[] {ChainGateway.class},
                (proxy, called, arguments) -> switch (called.getName()) {
                    case "head" -> new ChainHead(height, height, 0, Optional.empty());
                    case "standstill" -> Optional.empty();
                    case "network" -> FollowerView.of(height, others, hears);
                    case "awaitBlockAfter" -> fetch() > (long) arguments[0];
                    default -> throw new UnsupportedOperationException(called.getName());
                });
    }

    private long fetch() {
        height = Math.min(others, height + blocksALook);
        return height;
    }
}
