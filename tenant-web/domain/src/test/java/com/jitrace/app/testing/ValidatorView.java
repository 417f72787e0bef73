package com.jitrace.app.testing;

import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.SigningState;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A network of the validators v1 to v4, which all answer, as v1 sees it. Times are in milliseconds since 1970. */
public final class ValidatorView {
    private static final List<String> ALL = List.of("v1", "v2", "v3", "v4");

    private ValidatorView() {}

    /** All others have just signed a block. */
    public static ChainNetworkStatus missing(long now, String... names) {
        return of(ALL, now, now, name -> List.of(names).contains(name) ? SigningState.MISSING : SigningState.SIGNING);
    }

    public static ChainNetworkStatus unsureOf(long now, String unknown) {
        return of(ALL, now, now, name -> name.equals(unknown) ? SigningState.UNKNOWN : SigningState.SIGNING);
    }

    public static ChainNetworkStatus without(long now, String removed) {
        return of(ALL.stream().filter(name -> !name.equals(removed)).toList(), now, now, name -> SigningState.SIGNING);
    }

    public static ChainNetworkStatus still(long lastBlock, long now) {
        return of(ALL, lastBlock, now, name -> SigningState.MISSING);
    }

    /** A node that answers every call with this view. */
    public static ChainGateway node(ChainNetworkStatus view) {
        return (ChainGateway) Proxy.newProxyInstance(
                ChainGateway.class.getClassLoader(),
                new Class<?>[] {ChainGateway.class},
                (proxy, called, arguments) -> view);
    }

    private static ChainNetworkStatus of(
            List<String> names, long lastBlock, long now, Function<String, SigningState> state) {
        return new ChainNetworkStatus(
                "",
                0,
                1,
                1,
                Optional.of(lastBlock),
                Optional.of(now - lastBlock),
                Optional.empty(),
                Optional.empty(),
                "v1",
                true,
                1,
                3,
                names.stream()
                        .map(name -> new ChainNetworkStatus.Validator(
                                name,
                                "",
                                name.equals("v1"),
                                true,
                                Optional.of(1L),
                                Optional.of(1L),
                                state.apply(name),
                                Optional.of(lastBlock).filter(time -> state.apply(name) == SigningState.SIGNING)))
                        .toList(),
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
