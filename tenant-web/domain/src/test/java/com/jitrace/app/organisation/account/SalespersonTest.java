package com.jitrace.app.organisation.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.CompiledClasses;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Use cases are closed to a salesperson unless they keep to that person's dealers, which {@code SalespeopleIT} shows for each of these. */
class SalespersonTest {
    @Test
    void onlyTheirOwnDealersTheirVisitsAndTheirPasswordAreOpen() {
        Set<String> open = new TreeSet<>();
        for (JavaClass type : CompiledClasses.ofThisModule()) {
            if (letsIn(type.tryGetAnnotationOfType(Allowed.class))) {
                open.add(type.getSimpleName());
            }
            for (JavaMethod method : type.getMethods()) {
                if (letsIn(method.tryGetAnnotationOfType(Allowed.class))) {
                    open.add(type.getSimpleName() + "." + method.getName());
                }
            }
        }

        assertThat(open)
                .containsExactlyInAnyOrder(
                        "OwnDealerService",
                        "SellerInspectionService",
                        "CaseworkService.addPhoto",
                        "ListExportService.log",
                        "OwnPasswordService.changePassword");
    }

    private static boolean letsIn(Optional<Allowed> rule) {
        return rule.filter(found -> List.of(found.value()).contains(Role.SALESPERSON))
                .isPresent();
    }
}
