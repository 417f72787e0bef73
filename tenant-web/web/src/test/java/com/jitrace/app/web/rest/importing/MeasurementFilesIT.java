package com.jitrace.app.web.rest.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.TestFoundry;
import com.jitrace.app.web.rest.TestSupply;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Suppliers' sheets and part records as measuring rooms write them, judged by what is stored. */
class MeasurementFilesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Measured");
    private static final TestPartner MAKER = BRAND.newPartner("Weigher");
    private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]+)\"");
    private static final Body MASS = Body.of("name", "mass")
            .and("nominal", "1250")
            .and("lower", "-100")
            .and("upper", "100")
            .and("unit", "g");

    private final TestFoundry foundry = TestFoundry.listed(BRAND, false, "PIECE");

    @Test
    void aPointSeparatesThousandsOnlyInAFileWithDecimalCommas() {
        specifyMass(foundry.part());
        assertThat(enter("serial;mass", "A1;1.234,5", "A2;1.250")).containsExactly("1234.5", "1250");
        assertThat(foundry.send("serial;mass", "B1;1234.5", "B2;1.250").faults())
                .containsExactly("NUMBER_AMBIGUOUS");
        assertThat(enter("serial;mass", "C1;1234,5", "C2;12.500")).containsExactly("1234.5", "12500");

        TestSupply supply = TestSupply.drawn(BRAND, MAKER, 2);
        specifyMass(supply.parts().product());
        assertThat(register(supply, "code;mass [g]", "1234,5", "1.250")).containsExactly("1234.5", "1250");
    }

    @Test
    void unitsCanHaveARowBelowTheHeader() {
        assertThat(enter("serial;wall", "单位;(mm)", "A1;12.5", "A2;12")).containsExactly("12.5", "12");
        assertThat(enter("serial;wall", "-;cm", "D1;1.2", "D2;1.25")).containsExactly("12", "12.5");
        assertThat(foundry.send("serial;wall", "-;kg", "B1;12").faults()).containsExactly("WRONG_UNIT");
        foundry.send("serial;wall [mm]", ";cm", "B1;12").expect(422);
        assertThat(foundry.send("serial;wall", "C;open", "C2;12").faults()).containsExactly("VALUE_FORM");

        assertThat(register(TestSupply.drawn(BRAND, MAKER, 2), "code;length\n;mm", "10.05", "10"))
                .containsExactly("10.05", "10");
    }

    @Test
    void usualSpellingsOfUnitsAndVerdictsAreNoDeviations() {
        TestSupply supply = TestSupply.drawn(BRAND, MAKER, 3);
        BRAND.admin.post("parts/" + supply.parts().product(), """
                {"tracing": "PIECE", "characteristics": [
                  {"name": "inlet", "nominal": "60", "lower": "-10", "upper": "10", "unit": "Cel"},
                  {"name": "torque", "nominal": "25", "lower": "-2", "upper": "2", "unit": "N.m"},
                  {"name": "speed", "nominal": "3450", "lower": "-100", "upper": "100", "unit": "/min"},
                  {"name": "内阻", "nominal": "12", "upper": "0.7", "unit": "mΩ"},
                  {"name": "visual", "words": "OK"}]}""").expect(200);
        APPLICATION.settleAndPublish();
        assertThat(MAKER.supplier
                        .csv(
                                "partrecords/imports",
                                "code,inlet [℃],torque [Nm],speed [1/min],内阻（mΩ）,visual",
                                supply.parts().code(0) + ",65℃,25,3450,12.700000000000001,ok",
                                supply.parts().code(1) + ",66 °C,25 N·m,3450 rpm,<12,合格",
                                supply.parts().code(2) + ",61,25,3450,12,NOK")
                        .expect(201)
                        .rows("faults"))
                .extracting(fault -> fault.getInt("row") + " " + fault.getString("code"))
                .containsExactly("3 DIFFERS");
    }

    private static void specifyMass(String part) {
        BRAND.admin
                .post("parts/" + part, Body.of("tracing", "PIECE").and("characteristics", List.of(MASS)))
                .expect(200);
        APPLICATION.settleAndPublish();
    }

    private List<String> enter(String... lines) {
        String batch =
                foundry.send(lines).expect(200).object().getJsonArray("ids").getString(0);
        return stored(batch).toList();
    }

    private static List<String> register(TestSupply supply, String header, String first, String second) {
        String id = MAKER.supplier
                .csv(
                        "partrecords/imports",
                        header,
                        supply.parts().code(0) + ";" + first,
                        supply.parts().code(1) + ";" + second)
                .expect(201)
                .object()
                .getString("id");
        MAKER.supplier
                .post("partrecords/imports/" + id + "/commits", Body.EMPTY.in(TestPartner.REGION))
                .expect(202);
        APPLICATION.settleAndPublish();
        MAKER.delivers(supply.parts().all());
        return stored(supply.parts().ref()).toList();
    }

    /** The value of each of a batch's first two parts. */
    private static Stream<String> stored(String batch) {
        APPLICATION.settleAndPublish();
        return IntStream.range(0, 2)
                .mapToObj(index -> BRAND.admin
                        .get("partrecords/" + batch + "/" + index)
                        .expect(200)
                        .text())
                .map(record -> VALUE.matcher(record)
                        .results()
                        .findFirst()
                        .map(value -> value.group(1))
                        .orElse(record));
    }
}
