package com.jitrace.chain.adapter.ratis;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Creates this node's Raft server from its files, with the project's settings and the node's certificates. */
final class RaftServerFactory {
    private static final System.Logger LOG = System.getLogger(RaftServerFactory.class.getName());
    /** Number of entries between two snapshots. Older entries are not needed. */
    private static final int SNAPSHOT_ENTRIES = 100;

    /** Ratis deletes its log file by file, and at least this many entries at once; a start reads the remaining ones again. */
    private static final int PURGE_ENTRIES_MIN = 512;

    /** A new member that does not catch up within this time is tried again later. */
    private static final int JOIN_SECONDS_MAX = 10;

    /**
     * The leader's pauses after a follower's errors, each with its count; Ratis varies a pause by ±50 %. After more than half the election timeout
     * it sends only a heartbeat, and only a refused entry tells it that a follower has lost the end of its log. With Ratis's own pauses of 1 to 5 s,
     * that follower would get no entry until the next election. With these, half of the tries carry entries, and none to a follower that is down.
     */
    private static final String RETRY_PAUSES = "1ms,10, 500ms,1000000000";

    private static final String LOG_FILE = "16MB";

    /** Raft reserves this much for each new log file. */
    static final long START_BYTES_MIN = 8L << 20;

    private final RatisOrdering.Settings settings;
    private final RaftGroupId groupId;
    private final RaftMembership membership;
    private final RaftCallFilter filter;
    private Set<String> firstMembers;

    RaftServerFactory(
            RatisOrdering.Settings settings, RaftGroupId groupId, RaftMembership membership, RaftCallFilter filter) {
        this.filter = filter;
        this.settings = settings;
        this.groupId = groupId;
        this.membership = membership;
        this.firstMembers = settings.founders();
    }

    /** Sets the group of a server whose files name none. */
    void beginWith(Set<String> members) {
        firstMembers = Set.copyOf(members);
    }

    /** The next server is in no group until a leader adds it. The previous one must be closed. */
    void deleteFiles() throws IOException {
        FileUtils.deleteFully(groupFolder());
        firstMembers = Set.of();
    }

    private Path groupFolder() {
        return settings.folder().resolve(groupId.getUuid().toString());
    }

    /** Call this before a server starts: it reads the log then. */
    void cutTornEnd() throws IOException {
        RaftLogTailRepair.cut(groupFolder());
    }

    /** Creates a server without starting it. The previous one must be closed. */
    RaftServer server(BlockStateMachine machine) throws IOException {
        boolean fresh = isFresh(settings.folder(), groupId.getUuid().toString());
        Files.createDirectories(settings.folder());
        List<RaftPeer> members = firstMembers.contains(settings.peer())
                ? membership.peers(firstMembers, RaftPeerRole.FOLLOWER)
                : List.of();
        return RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(settings.peer()))
                .setGroup(RaftGroup.valueOf(groupId, members))
                .setStateMachine(machine)
                .setOption(fresh ? RaftStorage.StartupOption.FORMAT : RaftStorage.StartupOption.RECOVER)
                .setProperties(properties())
                .setParameters(parameters())
                .build();
    }

    /**
     * Whether there are no Raft files to recover. A start that was killed may leave a folder without Raft's metadata, and on a full disk Ratis
     * replaces that file with an empty one. Ratis can neither recover nor format such a folder, so it is moved aside.
     */
    private static boolean isFresh(Path folder, String group) throws IOException {
        Path own = folder.resolve(group);
        Path metadata = own.resolve("current/raft-meta");
        if (Files.exists(metadata) && Files.size(metadata) > 0) {
            return false;
        }
        if (Files.exists(own)) {
            int number = 1;
            while (Files.exists(folder.resolveSibling("ratis.unfinished." + number))) {
                number++;
            }
            LOG.log(Level.WARNING, "an unfinished Raft folder is moved to ratis.unfinished.{0}", number);
            Files.move(own, folder.resolveSibling("ratis.unfinished." + number));
        }
        return true;
    }

    private Parameters parameters() {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, (server, services) -> server.intercept(filter));
        settings.tls()
                .ifPresent(tls ->
                        GrpcConfigKeys.TLS.setConf(parameters, new GrpcTlsConfig(tls.keys(), tls.trust(), true)));
        return parameters;
    }

    private RaftProperties properties() {
        RaftProperties p = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(p, List.of(settings.folder().toFile()));
        GrpcConfigKeys.Server.setHost(p, settings.host());
        GrpcConfigKeys.Server.setPort(p, settings.port());
        GrpcConfigKeys.setMessageSizeMax(p, SizeInBytes.valueOf("32MB"));
        GrpcConfigKeys.setFlowControlWindow(p, SizeInBytes.valueOf("8MB"));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(p, SizeInBytes.valueOf("8MB"));
        RaftServerConfigKeys.Log.setWriteBufferSize(p, SizeInBytes.valueOf("16MB"));
        RaftServerConfigKeys.Log.setSegmentSizeMax(p, SizeInBytes.valueOf(LOG_FILE));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(p, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(p, SizeInBytes.valueOf(LOG_FILE));
        RaftServerConfigKeys.Log.setPreallocatedSize(p, SizeInBytes.valueOf(START_BYTES_MIN));
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(p, true);
        RaftServerConfigKeys.Log.setPurgeGap(p, PURGE_ENTRIES_MIN);
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(p, false);
        // With log metadata each block costs a second entry, sync and round, only to say that the first is committed.
        // Followers learn that from the leader's vote, or with the next entry or heartbeat.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(p, false);
        // A follower writes an entry in the thread that received it. With one block under way, a queue of appends only
        // costs a thread switch.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(p, false);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(p, TimeDuration.ZERO);
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(p, RETRY_PAUSES);
        RaftServerConfigKeys.Rpc.setTimeoutMin(p, TimeDuration.valueOf(1, TimeUnit.SECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(p, TimeDuration.valueOf(2, TimeUnit.SECONDS));
        if (settings.alone()) {
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, TimeDuration.valueOf(50, TimeUnit.MILLISECONDS));
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, TimeDuration.valueOf(150, TimeUnit.MILLISECONDS));
        } else {
            // A leader that has missed its majority for a moment often has the longest log, so no other can be elected
            // while it waits. Ratis's own wait is 10 s.
            RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(p, TimeDuration.valueOf(3, TimeUnit.SECONDS));
        }
        RaftServerConfigKeys.LeaderElection.setPreVote(p, true);
        RaftServerConfigKeys.setStagingTimeout(p, TimeDuration.valueOf(JOIN_SECONDS_MAX, TimeUnit.SECONDS));
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(p, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(p, SNAPSHOT_ENTRIES);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(p, 2);
        return p;
    }
}
