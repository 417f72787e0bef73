package com.jitrace.app.sync.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.bulkinsert.SimilarRows;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class RunTableTest {
    private static final String REF = "7F3KQ";
    private static final ItemState SOLD = ItemState.UNTOLD.withStatus(ItemState.SOLD);

    private final TestApplication application = TestApplication.running();
    private final TestOrganisation brand = TestOrganisation.brand(application, "Rows");

    @Test
    void eachRowKeepsItsValuesWhetherFewOrManyAreLikeIt() {
        int count = SimilarRows.ROWS_PER_INSERT_MAX + SimilarRows.SIMILAR_ROWS_MIN;
        List<Run> first = runs(count, 0, number -> number % 500 == 0 ? SOLD.withLot("few") : SOLD.withUnit("it's ?"));
        assertThat(stored(first)).isEqualTo(first);

        List<Run> replacing = runs(count, 1, number -> SOLD.withRegion(number % 2 == 0 ? "DE-HH" : "FR-GES"));
        assertThat(stored(replacing)).isEqualTo(replacing);
    }

    private static List<Run> runs(int count, int further, IntFunction<ItemState> state) {
        return IntStream.range(0, count)
                .mapToObj(number -> new Run(3 * number, 3 * number + further, state.apply(number)))
                .toList();
    }

    private List<Run> stored(List<Run> runs) {
        return application.the(Databases.class).of(brand.id(), session -> {
            RunTable.READ_MODEL.store(session, REF, runs);
            return RunTable.READ_MODEL.read(session, REF, List.of(new Run.Span(0, Integer.MAX_VALUE)));
        });
    }
}
