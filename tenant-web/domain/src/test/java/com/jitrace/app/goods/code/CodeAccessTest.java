package com.jitrace.app.goods.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The floor plan for codes: who can derive them, and who asks for which purpose. */
class CodeAccessTest {
    private static final Map<String, String> SOURCES = new TreeMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        for (String root : List.of("src/main/java", "../web/src/main/java", "../demo/src/main/java")) {
            try (Stream<Path> files = Files.walk(Path.of(root))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    SOURCES.merge(
                            file.getFileName().toString().replace(".java", ""), Files.readString(file), String::concat);
                }
            }
        }
    }

    @Test
    void noOtherClassCanTurnANumberIntoACode() {
        assertThat(Modifier.isPublic(BatchCodeGenerator.class.getModifiers())).isFalse();
        assertThat(naming("new BatchCodeGenerator(")).containsExactlyInAnyOrder("CodeIssueJob", "BatchCache");
        assertThat(naming(".unwrapBatchKey(")).containsExactlyInAnyOrder("CodeIssueJob", "BatchCache");
        assertThat(naming(" BatchCache"))
                .containsExactlyInAnyOrder("CodeLookup", "BatchCache", "ItemCodeAccessService");
        assertThat(SOURCES.get("CodeLookup")).doesNotContainPattern("\\.code\\(\\w|newCodes");
    }

    @ParameterizedTest
    @CsvSource({
        "CodePurpose.APPROVED_FILE, StaticSiteWriter CodeExportJob PrintFileJob",
        "CodePurpose.TAG_FILE, NfcSetupFileJob",
        "CodePurpose.TAP_CHECK, TaggedItemLookup",
        "CodePurpose.GATE_SNAPSHOT, GateSnapshotCollector",
        ".openForCustomer(, SupplierItemReader",
        ".allowsPartnerEvents(, EpcisDelivery",
        "CodePurpose.RECALL_FILTER, RecalledCodeFinder",
        "CodePurpose.SINGLE_ITEM, PartSourceReader WaitingPartQueries",
        "CodePurpose.HIDDEN_CODE_SEARCH, ItemByHiddenCodeJob",
        "CodePurpose.EVENTS, EpcisEventGenerationTask",
        "CodePurpose.DRAWN_LIST, CodeListWriter PartLabelPrinter",
        "CodePurpose.UNIT_CONTENTS, EpcisGoodsFinder"
    })
    void eachPurposeHasItsCallers(String purpose, String callers) {
        assertThat(naming(purpose))
                .filteredOn(name -> !name.equals("ItemCodeAccessService"))
                .containsExactlyInAnyOrder(callers.split(" "));
    }

    @Test
    void allOtherCallersAskForSingleItems() {
        assertThat(naming("ItemCodeAccessService "))
                .filteredOn(name -> !naming("CodePurpose.").contains(name)
                        && !naming(".openForCustomer(").contains(name)
                        && !naming(".allowsPartnerEvents(").contains(name))
                .containsExactlyInAnyOrder(
                        "ItemProofFileWriter",
                        "InspectedUnitReader",
                        "CodeCheckHistoryViewService",
                        "OwnableItemFinder",
                        "PartPassportFinder",
                        "PassportSubjectFinder",
                        "WorkshopReplacementService",
                        "FirstLabelPreviewService");
        assertThat(naming("SUPPLIED_ITEMS")).containsExactlyInAnyOrder("ItemCodeAccessService");
        assertThat(naming(".findStored("))
                .containsExactlyInAnyOrder(
                        "OwnerCertificateService", "DisputeDecisionService", "OwnershipProofService");
    }

    @Test
    void onlyTheIndexOfSerialsNamesTheItemOfAShownSerial() {
        assertThat(naming(".ofShownSerial(")).containsExactlyInAnyOrder("CodeLookup");
        assertThat(naming("AdoptedItem(")).containsExactlyInAnyOrder("SerialIndex");
    }

    private static List<String> naming(String text) {
        return SOURCES.entrySet().stream()
                .filter(source -> source.getValue().contains(text))
                .map(Map.Entry::getKey)
                .toList();
    }
}
