package com.jitrace.chain.wiring;

import com.jitrace.chain.gateway.LeaderFault;
import com.jitrace.chain.simulation.ChangedBlocks;
import com.jitrace.chain.simulation.PlantedBug;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.InternalConfigurator;
import org.apache.ratis.thirdparty.io.grpc.InternalConfiguratorRegistry;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

/** A {@link FourSubject} that commits a {@link LeaderFault} while its home has a file of that name. It changes blocks on their way out of Raft. */
public final class LyingSubject implements ClientInterceptor, InternalConfigurator {
    private static final String HOME = "liar.home";
    /** Needed on the class path to leave batches out. */
    static final PlantedBug DEAF = PlantedBug.bug(
            "forwarded batches are dropped",
            "node/PeerSync.java",
            "batches.take(from, offer);",
            "if (!" + LyingSubject.class.getName() + ".leavesOut()) batches.take(from, offer);");

    private final List<String> others;

    private LyingSubject(List<String> others) {
        this.others = others;
    }

    public static void main(String[] arguments) throws Exception {
        System.setProperty(HOME, arguments[0]);
        List<String> others = List.copyOf(
                ChainNodeAddresses.read(Path.of(arguments[0], "chain")).others().keySet());
        InternalConfiguratorRegistry.setConfigurators(List.of(new LyingSubject(others)));
        FourSubject.main(arguments);
    }

    public static boolean leavesOut() {
        return commits(LeaderFault.BATCH_LEFT_OUT);
    }

    private static boolean commits(LeaderFault fault) {
        return Files.exists(Path.of(System.getProperty(HOME), fault.name()));
    }

    @Override
    public void configureChannelBuilder(ManagedChannelBuilder<?> channel) {
        channel.intercept(this);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void sendMessage(Q request) {
                super.sendMessage(
                        request instanceof AppendEntriesRequestProto entries
                                ? method.parseRequest(
                                        changed(entries).toByteString().newInput())
                                : request);
            }
        };
    }

    private AppendEntriesRequestProto changed(AppendEntriesRequestProto request) {
        String follower = request.getServerRequest().getReplyId().toStringUtf8();
        AppendEntriesRequestProto.Builder changed = request.toBuilder();
        for (LogEntryProto.Builder entry : changed.getEntriesBuilderList()) {
            if (entry.hasStateMachineLogEntry()) {
                StateMachineLogEntryProto.Builder block = entry.getStateMachineLogEntryBuilder();
                block.setLogData(
                        ByteString.copyFrom(bodyFor(follower, block.getLogData().toByteArray())));
            }
        }
        return changed.build();
    }

    /** With two blocks, one follower gets the first and two get the second. The leader votes for neither. */
    private byte[] bodyFor(String follower, byte[] body) {
        if (commits(LeaderFault.TWO_BLOCKS)) {
            return ChangedBlocks.withProposer(body, follower.equals(others.getFirst()) ? follower : others.getLast());
        }
        return commits(LeaderFault.INVALID_BLOCK) ? ChangedBlocks.withWrongState(body) : body;
    }
}
