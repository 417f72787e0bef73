package com.jitrace.app.passport.version;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.sync.document.CanonicalValueJson;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.spi.PassportField.Access;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Stores new versions and sends their commitments to the chain (docs/spec/passports.md). The entry is a lot that never gets goods, because that is the
 * only one which binds a hash to a product and leaves its sheet and its items' histories alone.
 */
@ApplicationScoped
public class PassportVersionCommitter {
    private static final int SERIAL_CHARACTERS_MAX = 100;

    /** @param values all of the subject's own, each of a field of the schema */
    public record NewVersion(
            PassportSubject subject, PassportSchema schema, Map<String, String> values, boolean archived) {
        private String serial() {
            String serial = values.getOrDefault(PassportVersionRepository.SERIAL_FIELD, "");
            return subject.granularity() == PassportGranularity.ITEM && serial.length() <= SERIAL_CHARACTERS_MAX
                    ? serial
                    : "";
        }
    }

    /**
     * The brand in whose name versions are published.
     *
     * @param partner the party that wrote them, or "" for the brand itself
     */
    public record Publisher(OrganisationId brand, PartyId party, String name, PartyId partner) {}

    private record StoredSchema(String hash, Map<String, Access> groups) {}

    private record Sealed(NewVersion version, CanonicalJson header, List<PassportAccessGroupValues> openings) {
        Hash leaf() {
            return MerkleLogTree.leafHash(header.canonical());
        }
    }

    private final UnitOfWork unitOfWork;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final Outbox outbox;
    private final PassportVersionRepository passportVersionRepository;

    @Inject
    PassportVersionCommitter(
            UnitOfWork unitOfWork,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            Outbox outbox,
            PassportVersionRepository passportVersionRepository) {
        this.unitOfWork = unitOfWork;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.outbox = outbox;
        this.passportVersionRepository = passportVersionRepository;
    }

    /** Returns the submission. The caller has locked the products' rows. */
    public long commit(Publisher by, List<NewVersion> versions) {
        // versions share their schema, whose hash code would cost more than a version
        IdentityHashMap<PassportSchema, StoredSchema> schemas = new IdentityHashMap<>();
        Map<LotStatement, List<Sealed>> anchors = new LinkedHashMap<>();
        versions.stream()
                .collect(Collectors.groupingBy(version -> version.subject().productId()))
                .forEach((product, some) -> {
                    // later than the one before, also when the clocks of web nodes differ
                    long at = Math.max(unitOfWork.now(), passportVersionRepository.lastWrittenAt(product) + 1);
                    CanonicalJson common = CanonicalJson.EMPTY
                            .with("t", "passport")
                            .with("at", at)
                            .with("brand", by.party().value())
                            .with("name", by.name());
                    List<Sealed> committed = some.stream()
                            .map(version -> seal(
                                    version,
                                    common,
                                    schemas.computeIfAbsent(version.schema(), schema -> store(schema))))
                            .toList();
                    anchors.put(
                            new LotStatement(
                                    unitOfWork.newId(),
                                    product.value(),
                                    Optional.of(MerkleLogTree.rootOfHashes(committed.stream()
                                                    .map(Sealed::leaf)
                                                    .toList())
                                            .hex())),
                            committed);
                });
        long submission = outbox.add(
                by.brand(), by.party(), "passport", unitOfWork.user(), List.<Statement>copyOf(anchors.keySet()));
        anchors.forEach((anchor, committed) -> insert(anchor, committed, submission, by.partner()));
        return submission;
    }

    private StoredSchema store(PassportSchema schema) {
        return new StoredSchema(
                chainReferencedDocumentRepository.storeDocument(schema.json()),
                schema.fields().stream()
                        .collect(Collectors.toMap(PassportFieldDefinition::id, PassportFieldDefinition::access)));
    }

    /** Empty groups are committed too, so that nobody sees which ones have values. */
    private Sealed seal(NewVersion version, CanonicalJson common, StoredSchema schema) {
        List<PassportAccessGroupValues> openings = new ArrayList<>();
        CanonicalJson commitments = CanonicalJson.EMPTY;
        for (Access group : Access.values()) {
            Map<String, String> values = new HashMap<>(version.values());
            values.keySet().removeIf(id -> schema.groups().get(id) != group);
            openings.add(new PassportAccessGroupValues(group, unitOfWork.newId(), CanonicalValueJson.json(values)));
            commitments = commitments.with(group.name(), openings.getLast().commitment());
        }
        PassportSubject subject = version.subject();
        return new Sealed(
                version,
                common.with("schema", schema.hash())
                        .with("gtin", subject.identifier().gtin())
                        .with("granularity", subject.granularity().id())
                        .with("of", subject.qualifier())
                        .with("status", version.archived() ? "archived" : "active")
                        .with("groups", commitments),
                openings);
    }

    private void insert(LotStatement anchor, List<Sealed> committed, long submission, PartyId partner) {
        List<Hash> leaves = committed.stream().map(Sealed::leaf).toList();
        List<List<Hash>> paths =
                leaves.stream().<List<Hash>>map(leaf -> new ArrayList<>()).toList();
        fillPaths(leaves, paths);
        List<List<Object>> rows = new ArrayList<>();
        for (Sealed one : committed) {
            PassportSubject subject = one.version().subject();
            int index = rows.size();
            rows.add(List.of(
                    subject.key(),
                    one.header().whole("at"),
                    anchor.product(),
                    subject.granularity().name(),
                    one.version().schema().pack(),
                    one.header().toString(),
                    PassportAccessGroupValues.write(one.openings()).toString(),
                    anchor.lot(),
                    index,
                    leaves.size(),
                    Hash.joined(paths.get(index)),
                    submission,
                    one.version().serial(),
                    partner.value()));
        }
        passportVersionRepository.insertAll(rows);
    }

    /** Gives each leaf its {@link MerkleLogTree#inclusion} path while hashing the tree once, and returns the root. */
    private static Hash fillPaths(List<Hash> leaves, List<List<Hash>> paths) {
        int size = leaves.size();
        if (size == 1) {
            return leaves.getFirst();
        }
        int split = Integer.highestOneBit(size - 1);
        Hash left = fillPaths(leaves.subList(0, split), paths.subList(0, split));
        Hash right = fillPaths(leaves.subList(split, size), paths.subList(split, size));
        for (int index = 0; index < size; index++) {
            paths.get(index).add(index < split ? right : left);
        }
        return MerkleLogTree.nodeHash(left, right);
    }
}
