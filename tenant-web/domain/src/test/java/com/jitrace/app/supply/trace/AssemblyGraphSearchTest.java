package com.jitrace.app.supply.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.text.ItemNumberRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The order and the limits of a search. */
class AssemblyGraphSearchTest {
    private final Map<Integer, List<Integer>> inside = new HashMap<>();
    private int asked;

    @Test
    void aWalkGoesLevelByLevelAndSaysFromWhereItCame() {
        inside.put(1, List.of(2, 3));
        inside.put(2, List.of(4));
        inside.put(3, List.of(5));
        AssemblyGraphSearch walk = walk(100);
        assertThat(names(walk)).containsExactly("1", "2", "3", "4", "5");
        assertThat(walk.steps().stream().map(AssemblyGraphSearch.Step::before)).containsExactly(-1, 0, 0, 1, 2);
        assertThat(walk.steps().stream().map(AssemblyGraphSearch.Step::depth)).containsExactly(0, 1, 1, 2, 2);
        assertThat(walk.more() || walk.deeper()).isFalse();
    }

    @Test
    void whatIsReachedTwiceIsShownTwiceAndWalkedOnce() {
        inside.put(1, List.of(2, 3));
        inside.put(2, List.of(4));
        inside.put(3, List.of(4));
        inside.put(4, List.of(5));
        assertThat(names(walk(100))).containsExactly("1", "2", "3", "4", "4", "5");
    }

    @Test
    void aCircleEnds() {
        inside.put(1, List.of(2));
        inside.put(2, List.of(1));
        assertThat(names(walk(100))).containsExactly("1", "2", "1");
    }

    @Test
    void aFullPageEndsTheWalkAndSaysSo() {
        inside.put(1, List.of(2, 3, 4));
        inside.put(2, List.of(5));
        AssemblyGraphSearch walk = walk(3);
        assertThat(names(walk)).containsExactly("1", "2", "3");
        assertThat(walk.more()).isTrue();
        assertThat(asked).as("nobody asks for what cannot be shown").isEqualTo(1);
    }

    @Test
    void aWalkEndsAtItsDeepestLevelAndSaysSo() {
        for (int i = 1; i <= AssemblyGraphSearch.DEPTH_MAX; i++) {
            inside.put(i, List.of(i + 1));
        }
        AssemblyGraphSearch walk = walk(100);
        assertThat(walk.steps()).hasSize(AssemblyGraphSearch.DEPTH_MAX + 1);
        assertThat(walk.deeper()).isTrue();
    }

    @Test
    void setsOfItemsTakeInWhatIsNewOnly() {
        WhereUsedFinder.Items all = new WhereUsedFinder.Items();
        all.add(new BatchRef("7F3KQ"), 0, 9);
        WhereUsedFinder.Items more = new WhereUsedFinder.Items();
        more.add(new BatchRef("7F3KQ"), 8, 11);
        more.add(new BatchRef("8F3KQ"), 5, 5);
        WhereUsedFinder.Items fresh = all.take(more);
        assertThat(fresh.stretches().stream().map(ItemNumberRange::name)).containsExactly("7F3KQ/10-11", "8F3KQ/5");
        assertThat(all.count()).isEqualTo(13);
        assertThat(all.take(more).isEmpty()).isTrue();
    }

    private AssemblyGraphSearch walk(int nodesMax) {
        return AssemblyGraphSearch.from(
                List.of(stretch(1)),
                (level, max) -> {
                    asked++;
                    List<List<AssemblyGraphSearch.Found>> found = new ArrayList<>();
                    for (ItemNumberRange one : level) {
                        found.add(inside.getOrDefault(one.first(), List.of()).stream()
                                .<AssemblyGraphSearch.Found>map(i -> new AssemblyGraphSearch.Near(
                                        stretch(i), InstalledPartRange.Deed.UNTOLD, InstalledPartRange.Deed.UNTOLD))
                                .toList());
                    }
                    return found;
                },
                nodesMax);
    }

    private static List<String> names(AssemblyGraphSearch walk) {
        return walk.steps().stream()
                .map(step -> String.valueOf(
                        ((AssemblyGraphSearch.Near) step.found()).items().first()))
                .toList();
    }

    private static ItemNumberRange stretch(int index) {
        return new ItemNumberRange(new BatchRef("7F3KQ"), index, index);
    }
}
