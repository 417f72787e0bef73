package com.jitrace.app.supply.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.rules.CompiledClasses;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Receipts are created in few places, and each must check first whether the parts have a receiving gate. */
class OnlyWayInTest {
    @Test
    void receiptsAreMadeAtTheGateAndWhereTheGateIsAskedAbout() {
        JavaClasses classes = CompiledClasses.ofThisModule();
        Set<String> makers = classes.stream()
                .flatMap(found -> found.getConstructorCallsFromSelf().stream())
                .filter(call -> call.getTargetOwner().isEquivalentTo(ReceiveStatement.class))
                .map(JavaConstructorCall::getOriginOwner)
                .map(owner -> owner.getSimpleName())
                .collect(Collectors.toSet());
        assertThat(makers)
                .as(
                        "those in goods write through EventRecorder, which asks about the gate; a transfer receives only what is held already; a workshop's spare is judged by SparePartInspector")
                .containsExactlyInAnyOrder(
                        "GateDecisionLog",
                        "PartSwap",
                        "PlannedEntry",
                        "ReceiptEntryBuilder",
                        "DiscrepancySettlementPlanner");
    }
}
