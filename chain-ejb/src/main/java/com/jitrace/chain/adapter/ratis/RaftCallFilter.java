package com.jitrace.chain.adapter.ratis;

import com.jitrace.chain.tls.MutualTls;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSession;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Decides which calls of other nodes reach Raft. A shunned leader's heartbeats do not, so Raft takes it for dead and elects another one. Nor do
 * the calls of Raft's clients and administrators: with them any node could propose a block in the leader's name, or change the group.
 */
final class RaftCallFilter implements ServerInterceptor {
    private final Optional<MutualTls> tls;
    private volatile Set<String> shunned = Set.of();

    RaftCallFilter(Optional<MutualTls> tls) {
        this.tls = tls;
    }

    void shun(Set<String> names) {
        shunned = Set.copyOf(names);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Optional<SSLSession> session = Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;

            @Override
            public void onMessage(Q request) {
                if (refused) {
                    return;
                }
                refused = sender(request).filter(name -> admits(name, session)).isEmpty();
                if (refused) {
                    call.close(
                            Status.PERMISSION_DENIED.withDescription(
                                    "the caller is shunned, or may not make this call"),
                            new Metadata());
                } else {
                    super.onMessage(request);
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private boolean admits(String name, Optional<SSLSession> session) {
        return !shunned.contains(name)
                && (tls.isEmpty() || (session.isPresent() && tls.get().isOf(name, session.get())));
    }

    /** Empty for a request that no member of the group needs to make. */
    private static Optional<String> sender(Object request) {
        Optional<RaftRpcRequestProto> header = switch (request) {
            case AppendEntriesRequestProto entries -> Optional.of(entries.getServerRequest());
            case RequestVoteRequestProto vote -> Optional.of(vote.getServerRequest());
            case InstallSnapshotRequestProto snapshot -> Optional.of(snapshot.getServerRequest());
            case StartLeaderElectionRequestProto handOver -> Optional.of(handOver.getServerRequest());
            default -> Optional.empty();
        };
        return header.map(h -> h.getRequestorId().toStringUtf8());
    }
}
