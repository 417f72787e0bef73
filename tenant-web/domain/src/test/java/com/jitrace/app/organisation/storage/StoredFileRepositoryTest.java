package com.jitrace.app.organisation.storage;

import static com.jitrace.app.organisation.storage.StoredFileKind.CASE_PHOTO;
import static com.jitrace.app.organisation.storage.StoredFileKind.PICTURE;
import static com.jitrace.app.organisation.storage.StoredFileKind.REPORT_PHOTO;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class StoredFileRepositoryTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final OrganisationId BRAND =
            TestOrganisation.brand(APPLICATION, "Storing").id();
    private static final int PART = StoredFileRepository.PART_BYTES;
    private static final int RACES = 60;

    private final StoredFileRepository files = APPLICATION.the(StoredFileRepository.class);

    @Test
    void aFileIsStoredInPartsAndReadWhole() {
        for (int length : List.of(0, 1, PART, 2 * PART + 7)) {
            byte[] content = bytes(length);
            String owner = "length " + length;
            String hash = transact(() -> files.add(CASE_PHOTO, owner, content));
            assertThat(transact(() -> files.find(CASE_PHOTO, owner))).contains(content);
            assertThat(transact(() -> files.readPart(hash, 0)).orElseThrow()).hasSize(Math.min(length, PART));
        }
    }

    @Test
    void aFileIsFoundOnlyThroughItsOwner() {
        String hash = transact(() -> files.add(REPORT_PHOTO, "private", bytes(20)));
        assertThat(transact(() -> files.find(REPORT_PHOTO, "private", hash))).isPresent();
        assertThat(transact(() -> files.find(REPORT_PHOTO, "другой", hash))).isEmpty();
        assertThat(transact(() -> files.find(PICTURE, "private", hash))).isEmpty();
        assertThat(transact(() -> files.find(PICTURE, hash))).isEmpty();
    }

    @Test
    void aSharedFileIsDeletedWithItsLastOwner() {
        byte[] content = bytes(PART + 30);
        String hash = transact(() -> files.add(REPORT_PHOTO, "shared", content));
        transact(() -> files.add(REPORT_PHOTO, "shared", content));
        transact(() -> files.add(CASE_PHOTO, "shared", content));

        transact(() -> release(REPORT_PHOTO, "shared"));
        assertThat(transact(() -> files.find(REPORT_PHOTO, "shared"))).isEmpty();
        assertThat(transact(() -> files.find(CASE_PHOTO, "shared"))).contains(content);

        transact(() -> release(CASE_PHOTO, "shared"));
        assertThat(transact(() -> files.read(hash))).isEmpty();
    }

    @Test
    void aReleaseSeesAnOwnerThatCameAfterItsTransactionBegan() {
        byte[] content = bytes(40);
        transact(() -> files.add(REPORT_PHOTO, "early", content));
        transact(() -> {
            assertThat(files.find(REPORT_PHOTO, "early")).isPresent();
            meanwhile(() -> files.add(REPORT_PHOTO, "late", content)).join();
            return release(REPORT_PHOTO, "early");
        });
        assertThat(transact(() -> files.find(REPORT_PHOTO, "late"))).contains(content);
    }

    @Test
    void racesNeitherLoseAFileNorLeaveOneWithoutAnOwner() {
        IntStream.range(0, RACES).forEach(race -> {
            byte[] content = bytes(100 + race);
            String hash = transact(() -> files.add(REPORT_PHOTO, "old", content));
            CompletableFuture.allOf(
                            meanwhile(() -> release(REPORT_PHOTO, "old")),
                            meanwhile(() -> files.add(CASE_PHOTO, "new", content)))
                    .join();
            Optional<byte[]> kept = transact(() -> files.find(CASE_PHOTO, "new"));
            assertThat(kept).contains(content);

            transact(() -> files.add(REPORT_PHOTO, "old", content));
            CompletableFuture.allOf(
                            meanwhile(() -> release(REPORT_PHOTO, "old")), meanwhile(() -> release(CASE_PHOTO, "new")))
                    .join();
            assertThat(transact(() -> files.read(hash))).isEmpty();
        });
    }

    private boolean release(StoredFileKind kind, String ownerId) {
        files.release(kind, List.of(ownerId));
        return true;
    }

    private static <T> CompletableFuture<T> meanwhile(Supplier<T> work) {
        return CompletableFuture.supplyAsync(() -> transact(work), Thread.ofPlatform()::start);
    }

    private static <T> T transact(Supplier<T> work) {
        return APPLICATION.the(Databases.class).inTransaction(BRAND, work);
    }

    private static byte[] bytes(int length) {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);
        return content;
    }
}
