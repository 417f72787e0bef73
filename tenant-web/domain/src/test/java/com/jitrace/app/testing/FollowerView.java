package com.jitrace.app.testing;

import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.SigningState;
import java.util.List;
import java.util.Optional;

/** The network as a node v2 sees it that follows the only validator v1. */
public final class FollowerView {
    private FollowerView() {}

    public static ChainNetworkStatus of(long height, long validatorHeight, boolean heard) {
        return of(height, validatorHeight, heard, Optional.empty());
    }

    /** @param ageMillis of its last block */
    public static ChainNetworkStatus of(long height, long validatorHeight, boolean heard, Optional<Long> ageMillis) {
        ChainNetworkStatus.Validator first = new ChainNetworkStatus.Validator(
                "v1",
                "",
                false,
                heard,
                Optional.of(1L),
                Optional.of(validatorHeight),
                SigningState.UNKNOWN,
                Optional.empty());
        return new ChainNetworkStatus(
                "",
                0,
                height,
                height,
                Optional.empty(),
                ageMillis,
                Optional.empty(),
                Optional.empty(),
                "v2",
                false,
                0,
                1,
                List.of(first),
                0,
                List.of(),
                Optional.empty(),
                new ChainNetworkStatus.Waiting(0, 0, 1),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
    }
}
