package com.jitrace.chain.adapter.http;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ChainStandstill;
import java.util.Locale;

/** The JSON of {@code /chain/network}; unknown values are left out. */
final class NetworkJson {
    private NetworkJson() {}

    static CanonicalJson of(ChainNetworkStatus state) {
        CanonicalJson shape = CanonicalJson.EMPTY
                .with("chainId", state.chainId())
                .with("epoch", state.epoch())
                .with(
                        "evidence",
                        new Json.Array(state.evidence().stream()
                                .<Json>map(NetworkJson::evidence)
                                .toList()))
                .with("height", state.height())
                .with("pool", pool(state.pool()))
                .with("quorum", quorum(state))
                .with("self", state.self())
                .with(
                        "shunned",
                        new Json.Array(state.shunned().stream()
                                .<Json>map(NetworkJson::shunned)
                                .toList()))
                .with("size", state.size())
                .with(
                        "followers",
                        new Json.Array(state.followers().stream()
                                .<Json>map(f -> CanonicalJson.EMPTY
                                        .with("height", f.height())
                                        .with("name", f.name()))
                                .toList()))
                .with("validating", new Json.Flag(state.validating()))
                .with(
                        "validators",
                        new Json.Array(state.validators().stream()
                                .<Json>map(NetworkJson::validator)
                                .toList()))
                .withWhole("ageMillis", state.ageMillis())
                .withWhole("checkpointAgeMillis", state.checkpointAgeMillis())
                .withWhole("time", state.time())
                .withText("doubt", state.haltReason())
                .withText("standstill", state.standstill().map(ChainStandstill::sentence));
        CanonicalJson timed = state.finality()
                .map(f -> shape.with(
                        "finality",
                        CanonicalJson.EMPTY.with("blocks", f.blocks()).with("medianMillis", f.medianMillis())))
                .orElse(shape);
        return state.disk()
                .map(d -> timed.with(
                        "disk",
                        CanonicalJson.EMPTY
                                .with("freeBytes", Math.min(d.freeBytes(), ChainLimits.NUMBER_MAX))
                                .with("totalBytes", Math.min(d.totalBytes(), ChainLimits.NUMBER_MAX))))
                .orElse(timed);
    }

    private static CanonicalJson pool(ChainNetworkStatus.Waiting pool) {
        return CanonicalJson.EMPTY
                .with("batches", pool.batches())
                .with("bytes", pool.bytes())
                .with("bytesMax", pool.bytesMax());
    }

    private static CanonicalJson quorum(ChainNetworkStatus state) {
        return CanonicalJson.EMPTY
                .with("f", state.faulty())
                .with("n", state.validators().size())
                .with("q", state.quorum());
    }

    private static CanonicalJson validator(ChainNetworkStatus.Validator validator) {
        return CanonicalJson.EMPTY
                .with("heard", new Json.Flag(validator.heard()))
                .with("keyHash", validator.keyHash())
                .with("name", validator.name())
                .with("self", new Json.Flag(validator.self()))
                .with("signing", validator.signing().name().toLowerCase(Locale.ROOT))
                .withWhole("signedTime", validator.signedTime())
                .withWhole("heardMillis", validator.heardMillis())
                .withWhole("height", validator.height());
    }

    private static CanonicalJson evidence(ChainNetworkStatus.Evidence evidence) {
        return CanonicalJson.EMPTY
                .with("entered", new Json.Flag(evidence.entered()))
                .with("first", evidence.first())
                .with("second", evidence.second())
                .with("size", evidence.size())
                .with("validator", evidence.validator())
                .with("vkey", evidence.vkey());
    }

    private static CanonicalJson shunned(ChainNetworkStatus.Shunned leader) {
        return CanonicalJson.EMPTY
                .with("barred", new Json.Flag(leader.barred()))
                .with("fault", leader.fault().code())
                .with("time", leader.time())
                .with("validator", leader.validator());
    }
}
