package com.jitrace.app.testing;

import com.jitrace.chain.gateway.NetworkState;
import java.util.List;
import java.util.Optional;

/** The network as a node v2 sees it that follows the only validator v1. */
public final class FollowerView {
    private FollowerView() {}

    public static NetworkState of(long height, long validatorHeight, boolean heard) {
        NetworkState.Validator first =
                new NetworkState.Validator("v1", "", false, heard, Optional.of(1L), Optional.of(validatorHeight));
        return new NetworkState(
                "",
                0,
                height,
                height,
                Optional.empty(),
                Optional.empty(),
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
                new NetworkState.Waiting(0, 0, 1),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
    }
}
