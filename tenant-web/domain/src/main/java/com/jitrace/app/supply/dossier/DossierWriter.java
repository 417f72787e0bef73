package com.jitrace.app.supply.dossier;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.attachment.FileAttachment;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.document.StepValueCommitments;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.SaltedOpening;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Proves entries to one checkpoint and writes them into a dossier, with the records and documents that they name. */
@ApplicationScoped
class DossierWriter {
    /** Dossiers that are written at the same time; their documents are read one after the other. */
    private static final int AT_ONCE_MAX = 1;

    /** The check takes 10,000 files. */
    private static final int DOCUMENTS_MAX = 9_900;

    private static final long WAIT_MILLIS_MAX = 10_000;

    static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("dossiers", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    private final ChainGateway chain;
    private final Databases databases;
    private final DossierDocumentCollector dossierDocumentCollector;
    private final SecurityLog log;
    private final DossierEntryCollector dossierEntryCollector;
    private final PartRepository partRepository;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    DossierWriter(
            ChainGateway chain,
            Databases databases,
            DossierDocumentCollector dossierDocumentCollector,
            SecurityLog log,
            DossierEntryCollector dossierEntryCollector,
            PartRepository partRepository,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.dossierEntryCollector = dossierEntryCollector;
        this.chain = chain;
        this.databases = databases;
        this.dossierDocumentCollector = dossierDocumentCollector;
        this.log = log;
        this.partRepository = partRepository;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    /** The entries about the goods of a trace that the organisation may see. */
    SortedSet<Long> leaves(OrganisationId self, Trace trace) {
        return databases.inTransaction(self, () -> dossierEntryCollector.leaves(trace));
    }

    /** Throws {@link com.jitrace.app.limit.NoFreeSlotException} when too many are written at the same time. */
    DossierService.Outcome write(
            SignedInUser who,
            List<ItemNumberRange> items,
            SortedSet<Long> leaves,
            Map<String, byte[]> ways,
            List<FileAttachment> attachments,
            String summary) {
        return new SingleCheckpointProver(chain)
                .prove(leaves)
                .map(proofs -> SLOTS.work(() -> pack(who, items, proofs, ways, attachments, summary)))
                .orElseGet(() -> new DossierService.NotMade("dossier.not-yet"));
    }

    private DossierService.Outcome pack(
            SignedInUser who,
            List<ItemNumberRange> items,
            List<EntryProof> proofs,
            Map<String, byte[]> ways,
            List<FileAttachment> attachments,
            String summary) {
        OrganisationId self = who.organisation();
        List<String> texts = new ArrayList<>(proofs.stream()
                .map(proof -> DossierDocumentCollector.text(proof.leaf()))
                .toList());
        SortedSet<String> hashes = texts.stream()
                .flatMap(text -> DossierDocumentCollector.hashes(text).stream())
                .collect(Collectors.toCollection(java.util.TreeSet::new));
        List<SaltedOpening> records = databases.inTransaction(self, () -> records(items, hashes));
        records.forEach(record -> texts.add(DossierDocumentCollector.text(record.canonicalValue())));
        List<CanonicalJson> opened = Stream.concat(
                        attachments.stream().flatMap(one -> Stream.of(one.document(), one.details())),
                        databases.readOnly(self, () -> sealedSteps(hashes)).stream())
                .toList();
        opened.forEach(document -> texts.add(document.toString()));
        Optional<SortedMap<String, ItemDossier.Document>> documents = dossierDocumentCollector.of(
                self,
                texts,
                attachments.stream()
                        .collect(
                                Collectors.toMap(FileAttachment::file, FileAttachment::name, (first, other) -> first)));
        documents.ifPresent(all -> opened.stream()
                .map(CanonicalJson::canonical)
                .forEach(content -> all.put(Hash.over(content).hex(), ItemDossier.Document.of(content))));
        documents.ifPresent(all -> ways.forEach((hash, content) -> all.put(hash, ItemDossier.Document.of(content))));
        if (documents.isEmpty() || documents.get().size() > DOCUMENTS_MAX) {
            return new DossierService.NotMade("dossier.too-large");
        }
        ItemNumberRange item = items.get(0);
        IndexSpan span = item.span();
        ItemDossier pack = new ItemDossier(
                item.ref() + "/" + span.first(),
                new ItemDossier.Genesis(
                        chain.genesis().chainId(), chain.genesis().canonical(), chain.succession()),
                proofs,
                records,
                documents.get(),
                summary);
        String name = item.ref() + "-" + span.first() + ".zip";
        DossierFile zip = DossierFile.of(pack);
        log.record(who, SecurityEvent.Kind.EXPORT, name);
        return new DossierService.Made(name, zip);
    }

    /** The documents of the own steps among these commitments; only the brand and a step's author have them. */
    private List<CanonicalJson> sealedSteps(SortedSet<String> commitments) {
        return commitmentOpeningRepository.findAll(commitments).stream()
                .flatMap(opening -> StepValueCommitments.of(opening).stream())
                .flatMap(step -> Stream.concat(Stream.of(step.list()), step.values().stream()))
                .toList();
    }

    /** The records to which the entries refer. Records that the chain refused or does not have yet are left out. */
    private List<SaltedOpening> records(List<ItemNumberRange> items, SortedSet<String> named) {

        return items.stream()
                .flatMap(some -> partRepository.records(some.ref(), some.first(), some.last()).stream())
                .filter(record -> named.contains(record.commitment()))
                .collect(Collectors.toMap(
                        StoredPartRecord::commitment, StoredPartRecord::opening, (a, b) -> a, java.util.TreeMap::new))
                .values()
                .stream()
                .toList();
    }
}
