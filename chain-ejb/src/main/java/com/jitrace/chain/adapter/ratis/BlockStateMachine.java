package com.jitrace.chain.adapter.ratis;

import com.jitrace.chain.node.propose.BlockOrdering;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Passes ordered bodies to the consumer. The state of this Raft state machine is only its position: earlier blocks are in the segments or were
 * skipped. So a snapshot contains just term and index.
 */
final class BlockStateMachine extends BaseStateMachine {
    private static final int IDLE_SECONDS_MAX = 5;
    private static final int ANNOUNCEMENTS_MAX = 2;

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private volatile Optional<BlockOrdering.Consumer> consumer = Optional.empty();
    private volatile Optional<String> trouble = Optional.empty();

    /** Raft announces under its log's lock, where the consumer must not work. Only the newest bodies are of use. */
    private final ExecutorService announcing = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS_MAX,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(ANNOUNCEMENTS_MAX),
            Thread.ofPlatform().name("jitrace-announced").daemon().factory(),
            new ThreadPoolExecutor.DiscardOldestPolicy());

    void consumer(BlockOrdering.Consumer blocks) {
        consumer = Optional.of(blocks);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage) throws IOException {
        super.initialize(server, groupId, raftStorage);
        getLifeCycle().startAndTransition(() -> {
            storage.init(raftStorage);
            reinitialize();
        });
    }

    /** Raft installs the leader's snapshot only if the state machine reports PAUSED; otherwise it closes the whole group on this node. */
    @Override
    public void pause() {
        // already paused if a second snapshot arrives before the first was installed
        if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING)) {
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }
    }

    /** Called at the start and after the leader sent a snapshot. Blocks that the snapshot skips arrive from the peers as certified blocks. */
    @Override
    public void reinitialize() {
        SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
        if (snapshot != null) {
            setLastAppliedTermIndex(snapshot.getTermIndex());
        }
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    /** Without this, Raft would ignore the failure: a leader whose disk is full would send heartbeats and never commit anything again. */
    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto failed) {
        troubled("writing Raft's log failed: " + cause.getMessage());
    }

    /** Reports that this node cannot order blocks any more. */
    void troubled(String why) {
        trouble = Optional.of(why);
    }

    Optional<String> trouble() {
        return trouble;
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    /** Raft calls this when a follower writes an entry to its log. */
    @Override
    public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
        ByteString body = entry.getStateMachineLogEntry().getLogData();
        announcing.execute(() -> consumer.ifPresent(c -> c.announced(entry.getTerm(), body.toByteArray())));
        return super.startTransaction(entry, role);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        byte[] body = transaction.getStateMachineLogEntry().getLogData().toByteArray();
        // This call blocks while the body cannot be decided yet, which delays all later ones. If the node stops
        // meanwhile, the body counts as applied, and Raft may delete it.
        consumer.ifPresent(c -> c.ordered(entry.getTerm(), body));

        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        if (last.getIndex() < 0) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        Path file = storage.getSnapshotFile(last.getTerm(), last.getIndex()).toPath();
        Files.write(file, (last.getTerm() + " " + last.getIndex() + "\n").getBytes(StandardCharsets.US_ASCII));
        MD5Hash md5 = MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file, md5), last));
        return last.getIndex();
    }
}
