package com.jitrace.chain.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.StandaloneHttpServer;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.NodeSettings;
import com.jitrace.rules.ReferenceWork;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures both programs on a real node's chain with one sale in each block, by HTTP, from the start of their process to its end. */
@Tag("benchmark")
class VerifySpeedIT {
    private static final int SALES = TestSize.of("verify.sales", 60_000, 1_000);

    @Test
    void singleSalesByHttp(@TempDir Path home) throws Exception {
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home));
                StandaloneHttpServer server = new StandaloneHttpServer(new ChainHttpApi(opened.node()), 0)) {
            sell(new SmallChain(opened.node(), home));
            String address = "http://127.0.0.1:" + server.port();
            String chain = opened.node().genesis().chainId();
            measure("target/chain.jar", "verify", address, chain);
            measure("target/jitrace-checker.jar", address, "--chain", chain);
        }
    }

    private static void sell(SmallChain chain) throws InterruptedException {
        chain.allowed("brand", chain.approved(World.party("brand")));
        CodeLicenceStatement licence = new CodeLicenceStatement(
                List.of(),
                World.LICENCE,
                World.BRAND,
                SALES,
                System.currentTimeMillis() + Duration.ofDays(1).toMillis());
        chain.allowed("brand", chain.approved(licence), World.product(), World.issue(World.REF, SALES));
        chain.allowed("brand", new ReleaseStatement(World.items(0, SALES - 1), Optional.empty(), EventDetails.none()));
        for (int item = 0; item < SALES; item++) {
            chain.allowed(
                    "brand",
                    new SellStatement(
                            World.items(item, item), EventDetails.none().withPlace(EventPlace.of("FR-IDF"))));
        }
        chain.awaitPublished();
    }

    private static void measure(String... jarAndArguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar"));
        command.addAll(List.of(jarAndArguments));
        long begun = System.nanoTime();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        double seconds = (System.nanoTime() - begun) / 1e9;
        System.out.printf(
                Locale.ROOT,
                "benchmark: %s by HTTP: %,d blocks of one sale in %.1f s, %,.0f a second%n",
                jarAndArguments[0],
                SALES,
                seconds,
                SALES / seconds);
        ReferenceWork.atMost(jarAndArguments[0], seconds * 1e3, 440);
    }
}
