package com.jitrace.launcher.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchivedClassListTest {
    @Test
    void classesOfTheClassPathAndOfOwnJarsStayOnceUnlessASupertypeIsLeftOut() {
        String own = " source: /my home/jitrace/WEB-INF/lib/domain.jar";
        List<String> kept = List.of(
                "java/lang/Object id: 0", "a/Rule id: 1 super: 0" + own, "a/Bean id: 2 super: 0 interfaces: 1" + own);
        List<String> leftOut = List.of(
                "a/Rule id: 3 super: 0" + own,
                "a/Other id: 4 super: 0 interfaces: 1 3" + own,
                "a/Bean$Proxy$_$$_WeldClientProxy id: 5 super: 2" + own,
                "a/Page id: 6 super: 0 source: /jitrace/WEB-INF/classes/a/Page.class",
                "b/Pack id: 7 super: 0 source: /jitrace/WEB-INF/lib/pack-0-b.jar",
                "a/CutOff id: 8 super: 0 sour");

        assertThat(ArchivedClassList.archivable(
                        Stream.concat(kept.stream(), leftOut.stream()).toList()))
                .isEqualTo(kept);
    }
}
