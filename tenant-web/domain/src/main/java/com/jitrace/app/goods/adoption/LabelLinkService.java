package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.expected.PendingGoodsStateReader;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.serial.AuthorisedProducers;
import com.jitrace.app.goods.serial.LabelLink;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialGuessability;
import com.jitrace.app.goods.serial.store.LinkedCodeRepository;
import com.jitrace.app.goods.serial.store.SerialCipher;
import com.jitrace.app.goods.serial.store.SerialIndexRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.IdentifierCellCleaner;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Links further labels to items, such as those of a bottle's box. The caller has checked that the user may pack these items. */
@ApplicationScoped
public class LabelLinkService {
    private static final String TAKEN = "line.label-taken";

    /**
     * A cell with a further label.
     *
     * @param named the item that its text names already
     */
    public record Label(FieldRow row, String field, IssuedItem item, Optional<IssuedItem> named) {
        String text() {
            return row.text(field);
        }

        FieldFault fault(String code) {
            return row.fault(field, code);
        }
    }

    /** The new links of one brand. */
    public static final class Links {
        private final OrganisationId brand;
        private final Map<TextGroup, Map<PrintedSerial, Integer>> texts = new HashMap<>();
        private final Map<BatchRef, List<LinkedCodeRepository.LinkedCode>> codes = new HashMap<>();

        private Links(OrganisationId brand) {
            this.brand = brand;
        }

        public OrganisationId brand() {
            return brand;
        }
    }

    private record TextGroup(BatchRef ref, String gtin, LabelLink link) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final CodeLookup codeLookup;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final PendingGoodsStateReader pendingGoodsStateReader;
    private final SerialAdoptionWriter serialAdoptionWriter;
    private final SerialAdoptionPermitRepository serialAdoptionPermitRepository;
    private final SerialIndexRepository serialIndexRepository;
    private final LinkedCodeRepository linkedCodeRepository;

    @Inject
    LabelLinkService(
            UnitOfWork unitOfWork,
            Databases databases,
            CodeLookup codeLookup,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            PendingGoodsStateReader pendingGoodsStateReader,
            SerialAdoptionWriter serialAdoptionWriter,
            SerialAdoptionPermitRepository serialAdoptionPermitRepository,
            SerialIndexRepository serialIndexRepository,
            LinkedCodeRepository linkedCodeRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.pendingGoodsStateReader = pendingGoodsStateReader;
        this.serialAdoptionWriter = serialAdoptionWriter;
        this.serialAdoptionPermitRepository = serialAdoptionPermitRepository;
        this.serialIndexRepository = serialIndexRepository;
        this.linkedCodeRepository = linkedCodeRepository;
    }

    /** Reports the faults of these labels, which must differ from each other, and stores nothing. Call it outside transactions. */
    public List<Links> check(List<Label> labels, ImportFileCheck check) {
        Map<OrganisationId, Links> byBrand = new HashMap<>();
        for (List<Label> column : labels.stream()
                .filter(label -> !label.named().equals(Optional.of(label.item())))
                .collect(Collectors.groupingBy(label -> label.item().productId() + label.field()))
                .values()) {
            IssuedItem first = column.getFirst().item();
            if (!mayLink(first)) {
                check.fault(column.getFirst().fault("line.links-by-maker"));
                continue;
            }
            Links links = byBrand.computeIfAbsent(first.brand(), Links::new);
            addCodes(
                    links,
                    column.stream().filter(label -> label.named().isPresent()).toList(),
                    check);
            addTexts(
                    links,
                    column.stream().filter(label -> label.named().isEmpty()).toList(),
                    check);
        }
        return List.copyOf(byBrand.values());
    }

    private boolean mayLink(IssuedItem item) {
        OrganisationId self = unitOfWork.user().organisation();
        return item.brand().equals(self)
                || organisationDirectory
                        .findParty(self, item.brand(), PartyScope.NOT_DECLINED)
                        .filter(party -> new AuthorisedProducers(
                                        databases.readOnly(item.brand(), readModelQueries::authorisations),
                                        unitOfWork.now())
                                .makes(party.id(), item.productId()))
                        .isPresent();
    }

    /** A code can be linked while its own item is not released, and only to an item of its product. */
    private void addCodes(Links links, List<Label> labels, ImportFileCheck check) {
        if (labels.isEmpty()) {
            return;
        }
        List<BatchItems> items = ItemListJoiner.joined(
                labels.stream().map(label -> only(label.named().orElseThrow())));
        ItemSet unreleased = ItemSet.ofItems(databases
                .readOnly(
                        links.brand,
                        () -> pendingGoodsStateReader
                                .read(new PendingGoodsStateReader.Wanted(items, List.of(), false))
                                .states(items))
                .stream()
                .filter(part -> part.value().status().equals(ItemState.ISSUED))
                .map(ItemValueMap.Part::items)
                .toList());
        for (Label label : labels) {
            IssuedItem named = label.named().orElseThrow();
            if (!named.productId().equals(label.item().productId())) {
                check.fault(label.fault("line.label-other-product"));
            } else if (!unreleased.contains(named.ref(), new IndexSpan(named.index(), named.index()))
                    || !isOwnLabel(label.text(), named)) {
                check.fault(label.fault(TAKEN));
            } else {
                links.codes
                        .computeIfAbsent(named.ref(), ref -> new ArrayList<>())
                        .add(new LinkedCodeRepository.LinkedCode(
                                named.index(), label.item().ref(), label.item().index()));
            }
        }
    }

    /** False for a text that names the item only by an earlier link. */
    private boolean isOwnLabel(String text, IssuedItem item) {
        return ScannedLabelText.code(text).equals(Optional.of(item.code()))
                || ScannedLabelText.printed(text)
                        .filter(serial -> codeLookup.label(item.code()).endsWith(serial.text()))
                        .isPresent();
    }

    private void addTexts(Links links, List<Label> labels, ImportFileCheck check) {
        Map<PrintedSerial, IssuedItem> items = new LinkedHashMap<>();
        for (Label label : labels) {
            if (ScannedLabelText.code(label.text()).flatMap(codeLookup::issuer).isPresent()) {
                check.fault(label.fault("line.not-own"));
            } else {
                serial(label.text())
                        .ifPresentOrElse(
                                serial -> items.put(serial, label.item()),
                                () -> check.fault(label.fault("line.label-form")));
            }
        }
        if (items.isEmpty()) {
            return;
        }
        LabelLink link = areRandom(labels.getFirst().item(), items.keySet()) ? LabelLink.RANDOM : LabelLink.GUESSABLE;
        if (link == LabelLink.GUESSABLE) {
            check.note(LocalisableMessage.of(
                    "line.labels-guessable",
                    check.file().header(labels.getFirst().field())));
        }
        items.forEach((serial, item) -> links.texts
                .computeIfAbsent(new TextGroup(item.ref(), serial.gtin(), link), group -> new HashMap<>())
                .put(serial, item.index()));
    }

    /** Empty for a text that a scan would never be looked up as, or that a spreadsheet has damaged. */
    private static Optional<PrintedSerial> serial(String text) {
        return ScannedLabelText.printed(text)
                .filter(serial -> ScannedLabelText.of(text).sscc().isEmpty()
                        && !ImportTable.isShortened(text)
                        && !IdentifierCellCleaner.isPlaceholder(text));
    }

    /** A line states nothing itself, so the administrator's permit for the product counts. */
    private boolean areRandom(IssuedItem item, Set<PrintedSerial> serials) {
        SerialGuessability spread = new SerialGuessability();
        serials.forEach(serial -> spread.add(serial.text()));
        return databases.readOnly(
                item.brand(),
                () -> serialAdoptionPermitRepository
                                .find(item.gtin().value())
                                .filter(permit -> !permit.guessable())
                                .isPresent()
                        && spread.looksRandom(linkedCodeRepository.count(LabelLink.RANDOM)));
    }

    private static BatchItems only(IssuedItem item) {
        return new BatchItems(item.ref().value(), IndexRanges.of(item.index(), item.index()));
    }

    /** The work for one transaction on the brand's database. It throws if a label was linked since the check. Call this outside transactions. */
    public Runnable writer(Links links) {
        SerialCipher secret = serialAdoptionWriter.secret(links.brand);
        return () -> {
            links.codes.forEach(linkedCodeRepository::add);
            links.texts.forEach((group, items) -> serialIndexRepository
                    .addLinks(secret, group.ref(), group.link(), items)
                    .ifPresent(taken -> {
                        throw new IllegalStateException(
                                "a label of item " + group.ref() + "/" + taken.item() + " belongs to another item");
                    }));
        };
    }
}
