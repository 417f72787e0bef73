package com.jitrace.app.exchange.epcis.history;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.store.CapturedEntryRepository;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.code.ItemCodeAccessService.RevealedCodes;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.EntryFeedQueries;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes events of an organisation's records when somebody asks for events, so that those who never do pay nothing. */
@ApplicationScoped
public class EpcisEventGenerationTask implements EpcisTask {
    static final int ENTRIES_AT_ONCE_MAX = 200;
    private static final int ITEMS_AT_ONCE_MAX = 20_000;
    private static final int PORTIONS_PER_REQUEST_MAX = 10;

    /** The entries up to a log index. */
    private record Portion(long last, List<RecordedEntryEvent> entries) {}

    /** Those that a request has left to the background. After a restart, the next request names them again. */
    private final Set<OrganisationId> behind = ConcurrentHashMap.newKeySet();

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final CodeLookup codeLookup;
    private final WorkRunner runner;
    private final ItemCodeAccessService itemCodeAccessService;
    private final CapturedEntryRepository capturedEntryRepository;
    private final EpcisEventRepository epcisEventRepository;
    private final ItemHistoryQueries itemHistoryQueries;
    private final EntryFeedQueries entryFeedQueries;
    private final RecordedEntryReader recordedEntryReader;

    @Inject
    EpcisEventGenerationTask(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            CodeLookup codeLookup,
            WorkRunner runner,
            ItemCodeAccessService itemCodeAccessService,
            CapturedEntryRepository capturedEntryRepository,
            EpcisEventRepository epcisEventRepository,
            ItemHistoryQueries itemHistoryQueries,
            EntryFeedQueries entryFeedQueries,
            RecordedEntryReader recordedEntryReader) {
        this.itemCodeAccessService = itemCodeAccessService;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.codeLookup = codeLookup;
        this.runner = runner;
        this.capturedEntryRepository = capturedEntryRepository;
        this.epcisEventRepository = epcisEventRepository;
        this.itemHistoryQueries = itemHistoryQueries;
        this.entryFeedQueries = entryFeedQueries;
        this.recordedEntryReader = recordedEntryReader;
    }

    /** True when each record is an event; otherwise the rest is done in the background. */
    public boolean catchUp(OrganisationId organisation) {
        for (int portion = 0; portion < PORTIONS_PER_REQUEST_MAX; portion++) {
            if (follow(organisation)) {
                return true;
            }
        }
        behind.add(organisation);
        runner.wake(WorkKind.EPCIS, organisation);
        return false;
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        if (!behind.remove(organisation)) {
            return Progress.IDLE;
        }
        if (!follow(organisation)) {
            behind.add(organisation);
        }
        return Progress.ADVANCED;
    }

    /** Does one portion; true if it was the last. */
    private boolean follow(OrganisationId organisation) {
        long after = databases.readOnly(organisation, epcisEventRepository::lastLeaf);
        List<Long> leaves =
                databases.readOnly(organisation, () -> entryFeedQueries.leavesAfter(after, ENTRIES_AT_ONCE_MAX));
        if (leaves.isEmpty()) {
            return true;
        }
        Set<PartyId> own = Set.copyOf(organisationDirectory.partyIds(organisation));
        Portion portion = databases.inTransaction(organisation, () -> read(own, after));
        Map<BatchRef, RevealedCodes> revealed = reveal(organisation, portion);
        portion.entries().forEach(entry -> addSerials(entry, revealed));
        List<EpcisEventRepository.NewEvent> events = portion.entries().stream()
                .map(entry -> new EpcisEventRepository.NewEvent(entry.event(codeLookup, revealed), entry.head.leaf()))
                .toList();
        long reached = databases.inTransaction(organisation, () -> {
            long stored = epcisEventRepository.lockLastLeaf();
            if (stored != after) {
                return stored;
            }
            epcisEventRepository.setLastLeaf(portion.last());
            epcisEventRepository.append(events, unitOfWork.now());
            return portion.last();
        });
        return leaves.size() < ENTRIES_AT_ONCE_MAX && reached >= leaves.getLast();
    }

    private Map<BatchRef, RevealedCodes> reveal(OrganisationId reader, Portion portion) {
        Map<BatchRef, RevealedCodes> revealed = new HashMap<>();
        portion.entries().stream()
                .flatMap(RecordedEntryEvent::serials)
                .collect(Collectors.groupingBy(
                        GoodsSelection.Range::ref, Collectors.summingLong(RecordedEntryEvent::count)))
                .forEach((ref, count) -> itemCodeAccessService
                        .open(reader, CodePurpose.EVENTS, ref, count)
                        .ifPresent(codes -> revealed.put(ref, codes)));
        return revealed;
    }

    private void addSerials(RecordedEntryEvent entry, Map<BatchRef, RevealedCodes> revealed) {
        entry.serials()
                .forEach(range -> Optional.ofNullable(revealed.get(range.ref()))
                        .filter(RevealedCodes::isAdopted)
                        .ifPresent(codes -> entry.adoptedEpcs.putAll(databases.readOnly(
                                codes.batch().brand(),
                                () -> IntStream.rangeClosed(range.first(), range.last())
                                        .boxed()
                                        .collect(Collectors.toMap(
                                                index -> new ItemReference(
                                                        range.ref().value(), index),
                                                index -> codes.serial(index)
                                                        .orElseThrow()
                                                        .uri(Epc.HOST)))))));
    }

    /** It asks for the entries again, because the read model may have been emptied for a rebuild since. */
    private Portion read(Set<PartyId> own, long after) {
        List<Long> leaves = entryFeedQueries.leavesAfter(after, ENTRIES_AT_ONCE_MAX);
        Set<String> captured = capturedEntryRepository.between(after + 1, leaves.isEmpty() ? after : leaves.getLast());
        List<RecordedEntryEvent> entries = new ArrayList<>();
        long last = after;
        int items = 0;
        for (int at = 0; at < leaves.size() && items < ITEMS_AT_ONCE_MAX; at++) {
            last = leaves.get(at);
            for (RecordedEntryEvent entry : recordedEntryReader.read(last, own, captured)) {
                entries.add(entry);
                items += entry.listedItems() + entry.items.size();
            }
        }
        return new Portion(last, entries);
    }

    /** The log indices of the entries that name the item with this canonical link, if it was issued here. */
    public List<String> entriesOf(OrganisationId organisation, String link) {
        return codeLookup
                .read(organisation, link)
                .flatMap(codeLookup::locate)
                .filter(item -> link.startsWith(PrintedSerial.URN)
                        || item.gtin().value().equals(Epc.part(link, "01")))
                .map(item -> databases.readOnly(
                        organisation, () -> itemHistoryQueries.leavesOfItem(item.ref(), item.index())))
                .orElse(List.of());
    }
}
