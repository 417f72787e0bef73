package com.jitrace.spi.packfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bad file is refused with the place and cause of its fault. */
class PackFileFaultTest {
    private static final String FIELD = "{`id`:`f%d`,`of`:`product`,`type`:`text`,`label`:`F`}";
    private static final String RULE = "{`id`:`r%d`,`at`:[`ship`],`effect`:`stop`,`text`:`T`}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            `rule`:[]                                                          | UNKNOWN_KEY [rule]
            `rules`:{}                                                         | rules WRONG_FORM [[…]]
            `name`:{`english`:`N`}                                             | name BAD_LANGUAGE [english]
            `name`:`a\\nb`                                                     | name BAD_TEXT [120]
            `name`:`\\ud800`                                                   | name BAD_TEXT [120]
            `files`:[{`label`:`L`}]                                            | files[1] MISSING [id]
            `files`:[{`id`:`Lab`,`label`:`L`}]                                 | files[1].id BAD_ID [Lab, 40]
            `files`:[{`id`:`lab`}]                                             | files[1].label BAD_TEXT [120]
            `files`:[{`id`:`lab`,`label`:`L`,`closed`:`no`}]                   | files[1].closed WRONG_FORM [true, false]
            `files`:[{`id`:`lab`,`label`:`L`},{`id`:`lab`,`label`:`L`}]        | files[2] REPEATED_ID [lab]
            `steps`:[{`id`:`gate`,`label`:`L`}]                                | steps[1] RESERVED_ID [gate]
            `steps`:[{`id`:`destroy`}]                                         | steps[1] RESERVED_ID [destroy]
            `steps`:[{`id`:`s`,`label`:`L`,`endedBy`:[`repair`]}]              | steps[1].endedBy UNKNOWN_STEP [repair]
            `page`:[`item.stolen`]                                             | page[1] NOT_FOR_PAGE [item.stolen]
            """)
    void inTheFile(String members, String fault) {
        assertThat(faults(TestItem.json(members))).containsExactly(fault);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            `of`:`item`,`type`:`text`                        | .of WRONG_FORM [product, lot]
            `of`:`setting`,`type`:`text`                     | ' ONLY_IN_JARS []'
            `of`:`lot`,`type`:`text`,`pattern`:`(a+)+`       | ' ONLY_IN_JARS []'
            `of`:`lot`,`type`:`file`                         | ' ONLY_IN_STEPS []'
            `of`:`lot`,`type`:`number`,`min`:1               | ' ONLY_IN_STEPS []'
            `of`:`lot`,`type`:`text`,`unit`:`kg`             | .unit BAD_UNIT [12]
            `of`:`lot`,`type`:`text`,`length`:2001           | ' WRONG_FORM [unit, range, decimals, length, pattern]'
            `of`:`lot`,`type`:`number`,`range`:[2,1]         | ' WRONG_FORM [unit, range, decimals, length, pattern]'
            `of`:`lot`,`type`:`number`,`range`:[1]           | .range WRONG_FORM [[lowest, highest]]
            `of`:`lot`,`type`:`number`,`range`:[0,1e999999]  | .range[2] VALUE_DOES_NOT_FIT [1E+999999]
            `of`:`lot`,`type`:`choice`,`choices`:[`a`,`a`]   | ' BAD_CHOICES [50, 120]'
            `of`:`lot`,`type`:`choice`                       | ' BAD_CHOICES [50, 120]'
            """)
    void inAField(String members, String fault) {
        assertThat(faults(TestItem.json("`fields`:[{`id`:`f`,`label`:`F`," + members + "}]")))
                .containsExactly("fields[1]" + fault);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            `id`:`passed`,`type`:`text`                              | RESERVED_ID [passed]
            `id`:`f0`,`type`:`text`                                  | REPEATED_ID [f0]
            `id`:`v`,`type`:`text`,`of`:`lot`                        | UNKNOWN_KEY [of]
            `id`:`v`,`type`:`text`,`min`:1                           | BAD_LIMIT []
            `id`:`v`,`type`:`number`,`max`:{`fact`:`product.f0`}     | BAD_LIMIT []
            `id`:`v`,`type`:`number`,`min`:`1,5`                     | BAD_LIMIT []
            `id`:`v`,`type`:`number`,`min`:10,`max`:9                | REVERSED_LIMITS []
            """)
    void inAFieldOfAStep(String members, String fault) {
        assertThat(faults(TestItem.json("`fields`:[" + FIELD.formatted(0)
                        + "],`steps`:[{`id`:`s`,`label`:`S`,`fields`:[{`label`:`V`," + members + "}]}]")))
                .containsExactly("steps[1].fields[1] " + fault);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            `at`:[]                                                        | at NO_POINT []
            `at`:[`shipping`]                                              | at UNKNOWN_STEP [shipping]
            `at`:[`ship`],`when`:[[`item.lot`,`set`],[`lot.hat`,`set`]]    | when[2] UNKNOWN_FACT [lot.hat]
            `at`:[`ship`],`when`:[[`item.lot`,`is`,{`fact`:`lot.hat`}]]    | when[1] UNKNOWN_FACT [lot.hat]
            `at`:[`ship`],`arguments`:[`lot.hat`]                          | arguments UNKNOWN_FACT [lot.hat]
            `at`:[`verdict`],`when`:[[`step.back`,`is`,`no`]]              | when[1] FACT_NOT_KNOWN_THERE [step.back]
            `at`:[`gate`],`when`:[[`step.market`,`is`,`US`]]               | when[1] FACT_NOT_KNOWN_THERE [step.market]
            `at`:[`ship`],`require`:[[`item.lot`,`above`,`A`]]             | require[1] OPERATOR_DOES_NOT_FIT [above]
            `at`:[`ship`],`require`:[[`item.lot`,`set`,`A`]]               | require[1] OPERATOR_DOES_NOT_FIT [set]
            `at`:[`ship`],`require`:[[`last.sell`,`is`,`yes`]]             | require[1] OPERATOR_DOES_NOT_FIT [is]
            `at`:[`ship`],`when`:[[`item.lot`,`is`]]                       | when[1] VALUE_MISSING []
            `at`:[`ship`],`when`:[[`item.lot`]]                            | when[1] WRONG_FORM [[fact, operator, value]]
            `at`:[`ship`],`when`:[[`step.market`,`is`,`USA`]]              | when[1] VALUE_DOES_NOT_FIT [USA]
            `at`:[`ship`],`when`:[[`item.status`,`is`,`sould`]]            | when[1] VALUE_DOES_NOT_FIT [sould]
            `at`:[`ship`],`when`:[[`item.made`,`is`,`2027-02-30`]]         | when[1] VALUE_DOES_NOT_FIT [2027-02-30]
            `at`:[`ship`],`when`:[[`item.days-left`,`below`,[1,2]]]        | when[1] VALUE_DOES_NOT_FIT [1, 2]
            `at`:[`ship`],`when`:[[`item.made`,`is`,{`fact`:`item.lot`}]]  | when[1] VALUE_DOES_NOT_FIT [item.lot]
            """)
    void inARule(String members, String fault) {
        assertThat(faults(TestItem.json(
                        "`rules`:[" + RULE.formatted(0) + ",{`id`:`r`,`effect`:`stop`,`text`:`T`," + members + "}]")))
                .containsExactly("rules[2]." + fault);
    }

    @Test
    void whatIsNoJsonIsNamedByItsLine() {
        assertThat(faults("{\"format\":1,\n\"name\" \"N\"}"))
                .singleElement()
                .asString()
                .startsWith("NOT_JSON [2, ");
        assertThat(faults("{\"format\":1}\n\n,\"rules\":[]}"))
                .singleElement()
                .asString()
                .startsWith("NOT_JSON [3, ");
        assertThat(faults("{\"format\":1,\"rules\":[],\n\"rules\":[]}"))
                .singleElement()
                .asString()
                .startsWith("NOT_JSON [2, ");
        for (String json : List.of("", "[".repeat(100_000), "{\"format\":" + "9".repeat(100_000) + "}")) {
            assertThat(faults(json)).singleElement().asString().startsWith("NOT_JSON");
        }
    }

    @Test
    void anotherFormatIsNamedBeforeItsUnknownKeys() {
        assertThat(faults("{\"format\":2,\"scripts\":[]}")).containsExactly("OTHER_FORMAT [2, 1]");
    }

    @Test
    void aFileThatAWindowsEditorSavedIsRead() {
        assertThat(faults("\uFEFF{\"format\":1}\r\n")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fields | 200 | " + FIELD,
                "rules | 100 | " + RULE,
                "files | 30 | {`id`:`f%d`,`label`:`F`}",
                "steps | 30 | {`id`:`s%d`,`label`:`S`}"
            })
    void eachListEndsAtItsLimit(String list, int limit, String element) {
        assertThat(faults(TestItem.json("`" + list + "`:[" + many(limit, element) + "]")))
                .isEmpty();
        assertThat(faults(TestItem.json("`" + list + "`:[" + many(limit + 1, element) + "]")))
                .containsExactly(list + " TOO_MANY [" + limit + "]");
    }

    @Test
    void theFieldsOfStepsCountTowardsTheLimit() {
        assertThat(faults(TestItem.json("`fields`:[" + many(200, FIELD)
                        + "],`steps`:[{`id`:`ship`,`fields`:[{`id`:`v`,`type`:`text`,`label`:`V`}]}]")))
                .containsExactly("fields TOO_MANY [200]");
    }

    @Test
    void aRuleHasTenRowsInBothListsTogether() {
        String rule = "`rules`:[{`id`:`r`,`at`:[`ship`],`effect`:`stop`,`text`:`T`,`when`:["
                + many(9, "[`item.lot`,`is`,`%d`]") + "],`require`:[%s]}]";
        assertThat(faults(TestItem.json(rule.formatted("[`item.lot`,`set`]")))).isEmpty();
        assertThat(faults(TestItem.json(rule.formatted("[`item.lot`,`set`],[`item.lot`,`set`]"))))
                .containsExactly("rules[1] TOO_MANY [10]");
    }

    @Test
    void aFileOfFaultsGivesAShortAnswer() {
        assertThat(faults(TestItem.json("`rules`:[" + many(100, RULE.replace("ship", "x".repeat(1_000))) + "]")))
                .hasSize(20)
                .allSatisfy(fault -> assertThat(fault).hasSizeLessThan(100));
    }

    @Test
    void aJarMayHaveSettingsAndPatterns() {
        assertThat(PackFileValidator.faults(
                        TestItem.file("`fields`:[{`id`:`f`,`of`:`setting`,`type`:`text`,`pattern`:`a+`,`label`:`F`}]"),
                        PackFileValidator.Author.JAR))
                .isEmpty();
    }

    private static String many(int count, String element) {
        return IntStream.range(0, count).mapToObj(element::formatted).collect(Collectors.joining(","));
    }

    private static List<String> faults(String json) {
        List<PackFileFault> faults = switch (PackFileReader.read(json)) {
            case PackFileReader.Read read -> PackFileValidator.faults(read.file(), PackFileValidator.Author.BRAND);
            case PackFileReader.NotRead refused -> List.of(refused.fault());
        };
        return faults.stream()
                .map(fault -> (fault.place() + " " + fault.cause() + " " + fault.arguments()).strip())
                .toList();
    }
}
