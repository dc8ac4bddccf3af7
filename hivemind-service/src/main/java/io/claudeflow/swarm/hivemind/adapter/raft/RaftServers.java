package io.claudeflow.swarm.hivemind.adapter.raft;

import io.claudeflow.swarm.hivemind.port.VolumeBudget;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.tls.Certificates;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.security.TlsConf;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.ProtoUtils;

/** Creates Ratis' servers. */
final class RaftServers {
    static {
        // Ratis ends the process when it cannot open its port; but the process may run other services, and the cause would not be reported.
        ExitUtils.disableSystemExit();
    }

    private RaftServers() {}

    /** Opens the Raft server, without starting it. Blocks on the disk. */
    static RaftServer open(RaftConfig config, VolumeBudget budget, String peer, StateMachine ledger,
            FollowerContact answers) throws IOException {
        var peers = initialMembers(config, peer);
        var properties = RaftSettings.of(config, budget);
        var parameters = security(config.certificates());
        ObservedGrpc.use(properties, parameters, answers, config.timeoutScale());
        return RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(peer))
                .setGroup(RaftGroup.valueOf(RaftGroupId.valueOf(config.group()), peers))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(properties)
                .setStateMachine(ledger)
                .setParameters(parameters)
                .build();
    }

    /**
     * On a new volume, these are the founders, or none for a replica that joins. Later they must be the stored members, both old and new
     * ones during a change. When Ratis 3.3.0 receives a snapshot, it drops its latest members for a moment, and uses the initial ones if it
     * knows no others. In an election at that moment, a replica that is not among them closes itself, and one that is alone among them
     * leads with an outdated ledger.
     */
    private static List<RaftPeer> initialMembers(RaftConfig config, String peer) throws IOException {
        var volume = new ReplicaVolume(config);
        RaftConfigurationProto stored;
        try {
            stored = volume.storedMembers();
        } catch (InvalidProtocolBufferException damaged) {
            // A member's volume with this damage was refused earlier. A joining replica gets its members from the log, but Ratis does
            // not start beside a damaged file.
            volume.deleteStoredMembers();
            return List.of();
        }
        if (stored.getPeersCount() == 0 && PeerIds.isFounder(peer)) {
            return config.founders().stream().map(ordinal -> founder(config, ordinal)).toList();
        }
        var members = Stream.concat(stored.getPeersList().stream(), stored.getOldPeersList().stream())
                .map(ProtoUtils::toRaftPeer)
                .distinct()
                .toList();
        // Members that were stored during a join may lack this replica, and Ratis refuses such a list.
        return members.stream().map(RaftPeer::getId).anyMatch(RaftPeerId.valueOf(peer)::equals) ? members : List.of();
    }

    private static Parameters security(Certificates certificates) {
        var parameters = new Parameters();
        if (certificates.present()) {
            var authorities = Objects.requireNonNull(certificates.authorities()).toFile();
            GrpcConfigKeys.TLS.setConf(parameters, GrpcTlsConfig.newBuilder()
                    .setKeyManager(certificates.keys().getKeyManagers()[0])
                    .setTrustCertificates(new TlsConf.CertificatesConf(authorities))
                    .setMutualTls(true)
                    .build());
        }
        return parameters;
    }

    private static RaftPeer founder(RaftConfig config, int ordinal) {
        return RaftPeer.newBuilder()
                .setId(PeerIds.founder(ordinal))
                .setAddress(config.address().apply(ordinal))
                .build();
    }

    /** Says why a replica has no server. */
    static Throwable notOpened(RaftConfig config, Throwable cause) {
        return cause instanceof SwarmException
                ? cause
                : new SwarmException(ErrorCode.UNAVAILABLE, "the replica's log could not be opened: "
                        + cause.getMessage() + " (volume " + config.data() + ", port " + config.host() + ":"
                        + config.port() + ")", cause);
    }
}
