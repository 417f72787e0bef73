package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.StandaloneHttpServer;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.node.Node;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A stranger compares two checkpoints of a closed chain with both checkers. */
class ClosedLogIT {
    private static final TestApplication APPLICATION = TestApplication.running();

    /** With three leaves each, the log grows by more than a tile. */
    private static final int SALES = 90;

    @Test
    void bothCheckersFollowTheLogByItsHashTiles() throws Exception {
        TestBrand brand = TestBrand.shared();
        Batch wine = brand.released(brand.product("Sold in private"), SALES);
        List<String> trusted = new ArrayList<>();
        for (int index = 0; index < SALES; index++) {
            brand.admin.record("sales", wine.items(index, index).in("FR-GES"));
            if (index == 0 || index == SALES - 2) {
                APPLICATION.settleAndPublish();
                List<String> note = ApiClient.VISITOR
                        .get("/chain/checkpoint")
                        .text()
                        .lines()
                        .toList();
                trusted.add(note.get(1) + ":" + note.get(2));
            }
        }
        APPLICATION.settleAndPublish();

        ChainHttpApi closed = new ChainHttpApi((Node) APPLICATION.the(ChainGateway.class), token -> false);
        try (StandaloneHttpServer server = new StandaloneHttpServer(closed, 0)) {
            String address = "http://127.0.0.1:" + server.port();
            for (String since : trusted) {
                assertThat(FactCheckers.check(address, "--since", since))
                        .isNotEmpty()
                        .allSatisfy(said -> assertThat(said)
                                .startsWith("0 ")
                                .contains("the signed log adds", "the chain is closed"));
            }
            String otherRoot = trusted.getFirst().replaceFirst(":.*", ":" + "A".repeat(43) + "=");
            assertThat(FactCheckers.check(address, "--since", otherRoot))
                    .isNotEmpty()
                    .allSatisfy(said -> assertThat(said).startsWith("1 ").contains("two histories"));
            assertThat(FactCheckers.check(address))
                    .isNotEmpty()
                    .allSatisfy(said -> assertThat(said).startsWith("3 "));
        }
    }
}
