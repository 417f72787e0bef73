package com.jitrace.app.goods.media;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.organisation.storage.StoredFileRepository;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MediaContentTest {
    private static final int PART = StoredFileRepository.PART_BYTES;
    private static final byte[] WHOLE = new byte[2 * PART + 12_345];

    static {
        new Random(12).nextBytes(WHOLE);
    }

    @Test
    void anyStretchComesOutAsItWentInAlsoOverTheBordersOfParts() throws IOException {
        long end = WHOLE.length - 1;
        for (long[] stretch : new long[][] {
            {0, end},
            {0, 0},
            {end, end},
            {PART - 1, PART},
            {PART, PART},
            {PART - 1, PART - 1},
            {5, 2L * PART + 7},
            {2L * PART - 1, 2L * PART},
            {2L * PART, end},
            {PART, 2L * PART - 1}
        }) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            content(WHOLE).write(stretch[0], stretch[1], out);
            assertThat(out.toByteArray())
                    .as(Arrays.toString(stretch))
                    .isEqualTo(Arrays.copyOfRange(WHOLE, (int) stretch[0], (int) stretch[1] + 1));
        }
    }

    @Test
    void onlyThePartsThatAreAskedForAreRead() throws IOException {
        List<Integer> read = new ArrayList<>();
        List<byte[]> parts = parts(WHOLE);
        new MediaContent(WHOLE.length, part -> {
                    read.add(part);
                    return parts.get(part);
                })
                .write(PART + 1L, PART + 2L, new ByteArrayOutputStream());
        assertThat(read).containsExactly(1);
    }

    @Test
    void whatLiesOutsideOrIsNotWholeIsNeverGivenOut() {
        MediaContent content = content(WHOLE);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThatThrownBy(() -> content.write(0, WHOLE.length, out)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> content.write(5, 4, out)).isInstanceOf(IllegalArgumentException.class);
        List<byte[]> parts = parts(WHOLE);
        parts.set(1, new byte[3]);
        assertThatThrownBy(() -> new MediaContent(WHOLE.length, parts::get).write(PART, PART, out))
                .hasMessageContaining("part 1 of a file has 3 bytes");
        assertThat(out.size()).isZero();
    }

    @Test
    void anUploadIsReadNoFurtherThanItsLimitAndLeavesNoFile() throws IOException {
        UploadFile spooled = UploadFile.of(new ByteArrayInputStream(WHOLE), 100_000);
        assertThat(spooled.bytes()).isBetween(100_001L, 200_000L);
        assertThat(spooled.file()).exists();
        spooled.close();
        assertThat(spooled.file()).doesNotExist();
        try (UploadFile whole = UploadFile.of(new ByteArrayInputStream(WHOLE), WHOLE.length)) {
            assertThat(whole.bytes()).isEqualTo(WHOLE.length);
            assertThat(whole.hash())
                    .isEqualTo(com.jitrace.chain.merkle.Hash.over(WHOLE).hex());
        }
    }

    private static MediaContent content(byte[] whole) {
        return new MediaContent(whole.length, parts(whole)::get);
    }

    private static List<byte[]> parts(byte[] whole) {
        List<byte[]> parts = new ArrayList<>();
        for (int from = 0; from < whole.length; from += PART) {
            parts.add(Arrays.copyOfRange(whole, from, Math.min(whole.length, from + PART)));
        }
        return parts;
    }
}
