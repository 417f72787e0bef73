package com.jitrace.app.organisation.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.CompiledClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Auditors can read everything but change only their own password, and which of their news they have seen. */
class AuditorTest {
    private static final Set<String> CHANGES =
            Set.of("OwnPasswordService.changePassword", "UserNotificationReader.seen");
    private static final Set<String> READ_ONLY_VERBS = Set.of("GET", "HEAD");

    @Test
    void noUseCaseThatChangesSomethingLetsAnAuditorIn() {
        Set<String> open = new TreeSet<>();
        for (var type : CompiledClasses.ofThisModule()) {
            for (JavaMethod method : type.getMethods()) {
                if (method.getModifiers().contains(JavaModifier.PRIVATE)) {
                    continue; // no role can call it
                }
                boolean byMethod = method.isAnnotatedWith(Allowed.class);
                boolean byClass = type.isAnnotatedWith(Allowed.class);
                if (byMethod && letsIn(method.getAnnotationOfType(Allowed.class))
                        || !byMethod && byClass && letsIn(type.getAnnotationOfType(Allowed.class))) {
                    open.add(type.getSimpleName() + "." + method.getName());
                }
            }
        }
        assertThat(open).contains("SecurityLogService.find");
        assertThat(open.stream().filter(AuditorTest::changes).collect(Collectors.toSet()))
                .isSubsetOf(CHANGES);
    }

    /** Recognises methods that only read by their names; unknown names fail, so that a developer has to check them. */
    private static boolean changes(String method) {
        String name = method.substring(method.indexOf('.') + 1);
        return Set.of(
                        "newest",
                        "differing",
                        "orders",
                        "strongestOpen",
                        "check",
                        "atHand",
                        "said",
                        "all",
                        "find",
                        "log",
                        "authorisations",
                        "read",
                        "list",
                        "one",
                        "page",
                        "result",
                        "waitingFor",
                        "unseen",
                        "unseenBefore",
                        "versions",
                        "stock",
                        "incoming",
                        "underWay",
                        "unit",
                        "discrepancies",
                        "findLotName",
                        "findStoppedLot",
                        "withClosed",
                        "withLabels",
                        "listLotsInside",
                        "listAssignments",
                        "print",
                        "isCertificateWithdrawn",
                        "isNotified",
                        "joinedLots",
                        "readBack",
                        "readEnd",
                        "readForward",
                        "readOpenCount",
                        "readReach",
                        "readRecall",
                        "readWay",
                        "places",
                        "flows",
                        "cities",
                        "cityFlows",
                        "periods",
                        "hidesTerritories",
                        "retainsGoods",
                        "findLots",
                        "partners",
                        "leaders",
                        "days",
                        "outside",
                        "choices",
                        "choice",
                        "own",
                        "stored",
                        "count",
                        "csv",
                        "pack",
                        "back",
                        "forward",
                        "reach",
                        "bill",
                        "sample",
                        "scans",
                        "inForce",
                        "everOn",
                        "about",
                        "placed",
                        "steps",
                        "records",
                        "of",
                        "refused",
                        "standings",
                        "overview",
                        "export",
                        "held",
                        "scopes",
                        "ofItems",
                        "items",
                        "checks",
                        "territory",
                        "countNotReceived",
                        "label",
                        "has",
                        "lambda")
                .stream()
                .noneMatch(reading -> name.equals(reading) || name.startsWith(reading + "$"));
    }

    private static boolean letsIn(Allowed rule) {
        return Arrays.asList(rule.value()).contains(Role.AUDITOR);
    }

    @Test
    void noAddressThatChangesSomethingIsForAuditors() throws java.io.IOException {
        assertThat(java.nio.file.Files.readAllLines(Path.of("../web/src/test/resources/isolation-matrix.csv")).stream()
                        .map(line -> line.split(",", -1))
                        .filter(line -> line.length == 4
                                && Arrays.asList(line[2].split(" ")).contains("AUDITOR"))
                        .filter(line -> line[0].startsWith("/api/") && !READ_ONLY_VERBS.contains(line[1]))
                        .map(line -> line[0]))
                .isEmpty();
    }
}
