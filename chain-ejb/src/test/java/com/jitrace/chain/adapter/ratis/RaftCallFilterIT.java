package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftCallFilterIT {
    @Test
    void aShunnedLeaderIsReplacedAndGoesOnAsAFollower(@TempDir Path home) throws Exception {
        try (ThreeServers three = new ThreeServers(home)) {
            three.order("before");
            RatisOrdering first = three.leader();
            String name = ThreeServers.NAMES.stream()
                    .filter(n -> three.one(n) == first)
                    .findFirst()
                    .orElseThrow();
            ThreeServers.NAMES.forEach(n -> three.one(n).shun(Set.of(name)));
            three.until("another one leads", () -> three.leader() != first);
            three.order("after");
            assertThat(three.upTo("after", name)).startsWith("before");
        }
    }

    @Test
    void callsOfClientsAndAdministratorsAreRefused(@TempDir Path home) throws Exception {
        try (ThreeServers three = new ThreeServers(home)) {
            ManagedChannel channel = NettyChannelBuilder.forTarget(
                            three.addresses().get("v1"))
                    .usePlaintext()
                    .proxyDetector(address -> null)
                    .build();
            try {
                assertThatThrownBy(() -> AdminProtocolServiceGrpc.newBlockingStub(channel)
                                .groupList(GroupListRequestProto.getDefaultInstance()))
                        .hasMessageStartingWith("PERMISSION_DENIED");
            } finally {
                channel.shutdownNow();
            }
        }
    }
}
