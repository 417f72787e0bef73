package com.jitrace.app.sync.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class ChainReferencedDocumentRepositoryTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    @Test
    void aDocumentThatAnotherTransactionHasJustStoredIsNoConflict() {
        OrganisationId brand = TestChannel.of("Twin wine").brand().id();
        Databases databases = APPLICATION.the(Databases.class);
        ChainReferencedDocumentRepository chainReferencedDocumentRepository =
                APPLICATION.the(ChainReferencedDocumentRepository.class);
        CanonicalJson document = CanonicalJson.EMPTY.with("name", "Stored twice at once");

        List<Optional<CanonicalJson>> seen = new ArrayList<>();

        String hash = databases.inTransaction(brand, () -> {
            // this read fixes what the transaction sees
            seen.add(chainReferencedDocumentRepository.document(
                    Hash.over(document.canonical()).hex()));
            CompletableFuture.supplyAsync(
                            () -> databases.inTransaction(
                                    brand, () -> chainReferencedDocumentRepository.storeDocument(document)),
                            work -> Thread.ofPlatform().start(work))
                    .join();
            return chainReferencedDocumentRepository.storeDocument(document);
        });

        // with MariaDB's snapshot isolation the transaction is repeated, and then finds the document
        assertThat(seen.getFirst()).isEmpty();
        Optional<CanonicalJson> stored =
                databases.inTransaction(brand, () -> chainReferencedDocumentRepository.document(hash));
        assertThat(stored).contains(document);
    }
}
