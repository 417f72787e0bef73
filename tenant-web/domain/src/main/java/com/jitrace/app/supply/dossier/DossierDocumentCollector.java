package com.jitrace.app.supply.dossier;

import com.jitrace.app.goods.media.MediaContent;
import com.jitrace.app.goods.media.MediaFile;
import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.media.MediaFileQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects the documents to which entries and records refer by SHA-256, and those to which these documents refer, as far as the organisation has
 * them.
 */
@ApplicationScoped
class DossierDocumentCollector {
    /** Most bytes of all documents in a dossier. */
    static final long BYTES_MAX = 64L << 20;

    private static final Pattern HASH = Pattern.compile("\"([0-9a-f]{64})\"");

    /** JSON documents, the files to which the texts refer, and the titles that the documents give them, by hash. */
    private record Found(
            SortedMap<String, ItemDossier.Document> documents, List<MediaFile> files, Map<String, String> titles) {}

    /** A file that is read from the database when it is written. */
    private record Stored(MediaContent content, String title) implements ItemDossier.Document {
        @Override
        public long bytes() {
            return content.bytes();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            content.write(0, content.bytes() - 1, out);
        }
    }

    private final Databases databases;
    private final MediaFileFinder mediaFileFinder;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final MediaFileQueries mediaFileQueries;
    private final PartRepository partRepository;

    @Inject
    DossierDocumentCollector(
            Databases databases,
            MediaFileFinder mediaFileFinder,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            MediaFileQueries mediaFileQueries,
            PartRepository partRepository) {
        this.databases = databases;
        this.mediaFileFinder = mediaFileFinder;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.mediaFileQueries = mediaFileQueries;
        this.partRepository = partRepository;
    }

    /**
     * The documents by hash; empty when they are too large together.
     *
     * @param titles of files, by their hashes
     */
    Optional<SortedMap<String, ItemDossier.Document>> of(
            OrganisationId self, Collection<String> texts, Map<String, String> titles) {
        Found found = databases.inTransaction(self, () -> find(texts));
        found.titles().putAll(titles);
        long bytes = found.documents().values().stream()
                        .mapToLong(ItemDossier.Document::bytes)
                        .sum()
                + found.files().stream().mapToLong(MediaFile::bytes).sum();
        if (bytes > BYTES_MAX) {
            return Optional.empty();
        }
        found.files()
                .forEach(file -> found.documents()
                        .put(
                                file.hash(),
                                new Stored(
                                        mediaFileFinder.content(self, file),
                                        found.titles().getOrDefault(file.hash(), ""))));
        return Optional.of(found.documents());
    }

    private Found find(Collection<String> texts) {
        Found found = new Found(new TreeMap<>(), new ArrayList<>(), new HashMap<>());
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>();
        texts.forEach(text -> open.addAll(hashes(text)));
        while (!open.isEmpty()) {
            String hash = open.remove();
            if (seen.add(hash)) {
                Optional<CanonicalJson> document = chainReferencedDocumentRepository
                        .document(hash)
                        .or(() -> partRepository
                                .specificationOf(hash)
                                .map(known -> known.specification().json()));
                document.ifPresent(json -> {
                    found.documents().put(hash, ItemDossier.Document.of(json.canonical()));
                    open.addAll(hashes(json.toString()));
                    collectTitles(json, found.titles());
                });
                if (document.isEmpty()) {
                    mediaFileQueries.find(hash).ifPresent(found.files()::add);
                }
            }
        }
        return found;
    }

    private static void collectTitles(Json json, Map<String, String> titles) {
        if (json instanceof Json.Array array) {
            array.values().forEach(value -> collectTitles(value, titles));
        } else if (json instanceof CanonicalJson object) {
            if (object.get("title").orElse(null) instanceof Json.Text title) {
                hashes(object.toString()).forEach(hash -> titles.putIfAbsent(hash, title.value()));
            }
            object.fields().values().forEach(value -> collectTitles(value, titles));
        }
    }

    static List<String> hashes(String json) {
        List<String> hashes = new ArrayList<>();
        for (Matcher matcher = HASH.matcher(json); matcher.find(); ) {
            hashes.add(matcher.group(1));
        }
        return hashes;
    }

    static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }
}
