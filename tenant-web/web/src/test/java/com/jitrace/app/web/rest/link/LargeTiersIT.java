package com.jitrace.app.web.rest.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.ReferenceWork;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cell lot in 100,000 bikes. The supplies are real; the assemblies are written into the read models, where a trace reads them. */
@Tag("benchmark")
class LargeTiersIT {
    private static final int ITEMS = TestSize.of("tiers.items", 100_000, 2_000);

    @Test
    void aLotIsTracedAndHeldOverThreeTiers() {
        List<TestBrand> brands = Stream.of("Cells", "Batteries", "Bikes")
                .map(name -> TestBrand.licensed(name, 2L * ITEMS, Duration.ofDays(365)))
                .toList();
        TestBrand first = brands.getFirst();
        Batch goods = first.issued(first.product("Cell"), ITEMS);
        first.admin.record("releases", goods.all().and("lot", "BAD"));
        List<SupplyLine> lines = new ArrayList<>();
        for (int tier = 1; tier < brands.size(); tier++) {
            SupplyLine line = SupplyLine.approve(brands.get(tier - 1), goods.gtin(), brands.get(tier));
            long begun = System.nanoTime();
            line.ship(goods.all());
            System.out.printf("%,d items supplied in %.1f s%n", ITEMS, (System.nanoTime() - begun) / 1e9);
            goods = buildIn(
                    line,
                    ItemNumberRange.read(line.standIn(goods.code(0)))
                            .orElseThrow()
                            .ref());
            lines.add(line);
        }

        long begun = System.nanoTime();
        SupplyLine.notice(first.admin, "BAD", "CRITICAL");
        JsonObject atBikes = lines.getLast().warnings().getFirst();
        double millis = (System.nanoTime() - begun) / 1e6;

        assertThat(atBikes.getJsonObject("reach").getInt("finished")).isEqualTo(ITEMS);
        assertThat(lines.getLast().held().size()).isEqualTo(ITEMS);
        ReferenceWork.atMost("a lot in " + ITEMS + " products traced and held", millis, 35);
    }

    /** Neighbouring parts go into items far apart. */
    private static Batch buildIn(SupplyLine line, BatchRef parts) {
        Batch wholes = line.wholes(ITEMS);
        List<List<Object>> rows = LongStream.range(0, ITEMS)
                .mapToObj(part -> List.<Object>of(
                        part + 1,
                        parts,
                        part,
                        part,
                        wholes.ref(),
                        part * 7_919 % ITEMS,
                        part + 1,
                        line.customer().party,
                        1))
                .toList();
        TestSessions.inTransaction(line.customer().organisation.id(), session -> {
            Sql.insert(
                    session,
                    "INSERT INTO rm_part (leaf_index, part_ref, part_first, part_last, parent_ref, parent_index, in_leaf, in_author, in_time)",
                    rows,
                    "");
            return true;
        });
        return wholes;
    }
}
