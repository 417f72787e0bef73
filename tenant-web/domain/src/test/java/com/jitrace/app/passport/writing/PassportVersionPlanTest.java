package com.jitrace.app.passport.writing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.passport.format.PassportChange;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.PassportAccessGroupValues;
import com.jitrace.app.passport.version.PassportSchema;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportField.Access;
import com.jitrace.spi.PassportType;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.Values;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PassportVersionPlanTest {
    private static final PassportSubject SHIRT = new PassportSubject(
            new OrganisationId("a".repeat(32)),
            "Shirt",
            new ProductIdentifier("04012345000016", "", ""),
            List.of("shirt"));
    private static final PassportField KIND = field("kind", ValueType.Text.upTo(20), Access.PUBLIC);

    private static PassportField field(String id, ValueType type, Access access) {
        return PassportField.of(ProductAttribute.optional(id, id, type), access, id, "");
    }

    private static DeclaredPassport declared(Map<String, String> labels, PassportField... fields) {
        PackDescription pack = new PackDescription(
                "textile",
                "1",
                List.of(PackTexts.of("Textiles", labels, Locale.ENGLISH)),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of());
        return new DeclaredPassport(
                pack,
                new PassportType(
                        "title",
                        "https://textile.example/",
                        "kind",
                        List.of(new PassportType.Chapter("all", List.of(fields))),
                        List.of(),
                        List.of(),
                        Values.NONE));
    }

    @Test
    void valuesThatANewerPackWouldNotTakeKeepTheirLabelsAndGroups() {
        PassportSchema old = PassportSchema.of(declared(
                Map.of("mill", "Spinning mill", "size", "Size"),
                KIND,
                field("mill", ValueType.Text.upTo(20), Access.RESTRICTED),
                field("size", ValueType.Text.upTo(20), Access.RESTRICTED)));
        PassportVersion stored = new PassportVersion(
                SHIRT.key(),
                CanonicalJson.EMPTY.with("status", "active"),
                old,
                List.of(new PassportAccessGroupValues(
                        Access.RESTRICTED,
                        "",
                        CanonicalJson.EMPTY.with("mill", "North").with("size", "XL"))),
                new PassportVersion.Anchor(0, 1, "", Optional.empty()));
        PassportVersionPlan plan = new PassportVersionPlan(
                declared(Map.of("kind", "Kind"), KIND, field("size", new ValueType.WholeNumber(1, 99), Access.PUBLIC)),
                Language.ENGLISH,
                key -> Optional.of(stored));

        plan.add(SHIRT, PassportChange.of("", Map.of("kind", "shirt")));

        assertThat(plan.faults()).isEmpty();
        assertThat(plan.versions().getFirst().values())
                .isEqualTo(Map.of("kind", "shirt", "mill", "North", "size", "XL"));
        assertThat(plan.versions().getFirst().schema().fields())
                .map(field -> field.label(Language.ENGLISH) + " " + field.access() + " " + field.type())
                .containsExactly("Kind PUBLIC STRING", "Spinning mill RESTRICTED STRING", "Size RESTRICTED STRING");
    }
}
