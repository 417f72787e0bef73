package com.jitrace.app.supply.part;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.specification.Specification;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.SaltedOpening;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartMeasurementRecordTest {
    private static final Specification SHAFT = SomeParts.shaft();
    private static final PartMeasurementRecord RECORD = new PartMeasurementRecord(
            "ABCDE/17", SomeParts.PRODUCT, SHAFT.hash(), "S-1", "", "", SomeParts.measured("10.05", "60"));

    private static PartMeasurementRecord.Committed committed() {
        Deque<byte[]> salts = new ArrayDeque<>(List.of(salt(0x00), salt(0x11)));
        return RECORD.commit(SHAFT, salts::removeFirst);
    }

    private static byte[] salt(int value) {
        byte[] salt = new byte[SaltedOpening.SALT_BYTES];
        Arrays.fill(salt, (byte) value);
        return salt;
    }

    @Test
    void theConfidentialValueStandsInTheRecordAsACommitmentOnly() {
        PartMeasurementRecord.Committed committed = committed();
        assertThat(committed.content().toString())
                .doesNotContain("60")
                .contains(committed.seals().get(0).opening().commitment().hex());
        assertThat(committed.seals())
                .extracting(PartMeasurementRecord.Seal::name)
                .containsExactly("hardness");
    }

    @Test
    void whoCannotOpenASealReadsTheRestAndSeesThatItIsThere() {
        PartMeasurementRecord.Committed committed = committed();
        PartMeasurementRecord.Read others = PartMeasurementRecord.read(committed.content(), Map.of());
        assertThat(others.record().measured().values()).containsOnlyKeys("length");
        assertThat(others.sealed()).containsOnlyKeys("hardness");
        SaltedOpening seal = committed.seals().get(0).opening();
        PartMeasurementRecord.Read ours = PartMeasurementRecord.read(
                committed.content(), Map.of(seal.commitment().hex(), CanonicalJson.parse(seal.canonicalValue())));
        assertThat(ours.record()).isEqualTo(RECORD);
        assertThat(ours.sealed()).isEmpty();
    }

    @Test
    void aChangedValueIsAnotherCommitment() {
        PartMeasurementRecord other = new PartMeasurementRecord(
                "ABCDE/17", SomeParts.PRODUCT, SHAFT.hash(), "S-1", "", "", SomeParts.measured("10.06", "60"));
        Deque<byte[]> salts = new ArrayDeque<>(List.of(salt(0x00), salt(0x11)));
        assertThat(other.commit(SHAFT, salts::removeFirst).commitment())
                .isNotEqualTo(committed().commitment());
    }

    @Test
    void theExampleOfTheSpecificationIsWhatIsMade() throws IOException {
        String page = Files.readString(Path.of("../../docs/spec/documents.md"));
        PartMeasurementRecord.Committed committed = committed();
        assertThat(page)
                .contains(new String(committed.opening().canonicalValue(), StandardCharsets.UTF_8))
                .contains(committed.commitment())
                .contains(SHAFT.json().toString());
    }
}
