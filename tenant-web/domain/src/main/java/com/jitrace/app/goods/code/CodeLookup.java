package com.jitrace.app.goods.code;

import com.jitrace.app.goods.serial.LabelLink;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.store.SerialIndex;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the item of a code and opens its commitment. Only batches on the chain are considered. */
@ApplicationScoped
public class CodeLookup {
    /**
     * Shows that a code belongs to the batch's commitment on the chain.
     *
     * @param salt of the item's commitment, 16 bytes
     * @param path RFC 6962 inclusion path in the batch root, from the leaf's sibling upwards
     */
    public record CodeOpening(byte[] salt, List<Hash> path) {
        public CodeOpening {
            salt = salt.clone();
            path = List.copyOf(path);
        }
    }

    private final BatchCache batchCache;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;

    private final CommitmentTreeCache trees;
    private final SerialIndex serials;

    @Inject
    CodeLookup(
            BatchCache batchCache,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            CommitmentTreeCache trees,
            SerialIndex serials) {
        this.serials = serials;
        this.batchCache = batchCache;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;

        this.trees = trees;
    }

    /** The item of a code; empty when no brand of this platform issued it. */
    public Optional<IssuedItem> locate(Code code) {
        return Optional.ofNullable(locate(List.of(code)).get(code));
    }

    /**
     * The codes that an organisation's scanned or typed texts stand for: an issued code, else that of an adopted serial which it may know, else any
     * well-formed code. Other texts are left out. Call it outside transactions. In answers, name the item by its {@link #label}: the code behind a
     * guessable serial opens a record that the serial does not.
     *
     * <p>The label of a supplied item names its stand-in; for its maker, and for the sender of a voided supply, only while that is on its way back. A
     * label that a packing line has linked to an item names that item.
     */
    public Map<String, Code> read(OrganisationId self, Collection<String> texts) {
        Map<String, ScannedLabelText> labels = new HashMap<>();
        texts.forEach(text -> labels.computeIfAbsent(text, ScannedLabelText::of));
        Map<String, Code> codes = new HashMap<>();
        labels.forEach((text, label) -> Code.read(label.serial()).ifPresent(code -> codes.put(text, code)));
        Map<Code, IssuedItem> issued = locate(codes.values());
        Map<BatchRef, SerialIndex.OtherItems> others = new HashMap<>();
        Map<String, IssuedItem> mayBeLinked = new HashMap<>();
        Map<String, PrintedSerial> printed = new HashMap<>();
        labels.forEach((text, label) -> {
            IssuedItem item = issued.get(codes.get(text));
            if (item != null) {
                SerialIndex.OtherItems other =
                        others.computeIfAbsent(item.ref(), ref -> serials.otherItems(self, item.brand(), ref));
                if (other.standIns()) {
                    printed.put(
                            text,
                            new PrintedSerial(item.gtin().value(), item.code().value()));
                }
                if (other.carriers()) {
                    mayBeLinked.put(text, item);
                }
            } else if (label.sscc().isEmpty()) {
                ScannedLabelText.printed(text).ifPresent(serial -> printed.put(text, serial));
            }
        });
        Map<PrintedSerial, SerialIndex.AdoptedItem> found =
                new HashMap<>(serials.find(self, Set.copyOf(printed.values())));
        Map<String, PrintedSerial> tidied = new HashMap<>();
        printed.forEach((text, serial) -> {
            if (!found.containsKey(serial) && !issued.containsKey(codes.get(text))) {
                ScannedLabelText.tidied(text)
                        .filter(other -> !other.equals(serial))
                        .or(serial::withoutLot)
                        .ifPresent(other -> tidied.put(text, other));
            }
        });
        found.putAll(serials.find(self, Set.copyOf(tidied.values())));
        printed.putAll(tidied);
        Map<BatchRef, Optional<BatchCache.Batch>> byRef = new HashMap<>();
        printed.forEach((text, serial) -> Optional.ofNullable(found.get(serial))
                .filter(item ->
                        !meansOriginal(self, issued.get(codes.get(text)), item) || serials.isComingTo(self, item))
                .ifPresent(item -> {
                    Optional<BatchCache.Batch> batch = byRef.computeIfAbsent(item.ref(), this::batch);
                    ItemCodeAccessService.ofShownSerial(batch, item).ifPresent(code -> {
                        codes.put(text, code);
                        mayBeLinked.put(text, batch.orElseThrow().facts().item(code, item.index()));
                    });
                }));
        codes.putAll(codesOfCarriers(mayBeLinked));
        return codes;
    }

    /** For those of these texts whose labels are on other items, the codes of those. */
    private Map<String, Code> codesOfCarriers(Map<String, IssuedItem> items) {
        Map<String, Code> codes = new HashMap<>();
        for (List<Map.Entry<String, IssuedItem>> ofBatch : items.entrySet().stream()
                .collect(Collectors.groupingBy(named -> named.getValue().ref()))
                .values()) {
            BitSet indexes = new BitSet();
            ofBatch.forEach(named -> indexes.set(named.getValue().index()));
            IssuedItem any = ofBatch.getFirst().getValue();
            Map<Integer, SerialIndex.AdoptedItem> carriers = serials.carriers(any.brand(), any.ref(), indexes);
            Map<BatchRef, Optional<BatchCache.Batch>> byRef = new HashMap<>();
            ofBatch.forEach(named -> Optional.ofNullable(
                            carriers.get(named.getValue().index()))
                    .flatMap(item ->
                            ItemCodeAccessService.ofShownSerial(byRef.computeIfAbsent(item.ref(), this::batch), item))
                    .ifPresent(code -> codes.put(named.getKey(), code)));
        }
        return codes;
    }

    /** The code of the item on which a packing line has put this one's label. Call it outside transactions. */
    public Optional<Code> carrier(IssuedItem item) {
        return codesOfCarriers(Map.of(item.code().value(), item)).values().stream()
                .findFirst();
    }

    /** The link that stands for a cap maker's inner code, for whoever has shown that. Call it outside transactions. */
    public Optional<HiddenCodeUrl> readInnerCode(OrganisationId brand, String typed) {
        return innerForms(typed)
                .flatMap(serial -> serials.findByInnerCode(brand, serial).stream())
                .findFirst()
                .flatMap(item -> batch(item.ref())
                        .flatMap(batch -> ItemCodeAccessService.ofShownSerial(Optional.of(batch), item)
                                .map(code -> new HiddenCodeUrl(
                                        code, new SecretText(batch.withCodes(codes -> codes.inner(code)))))));
    }

    private static Stream<PrintedSerial> innerForms(String typed) {
        return Stream.of(ScannedLabelText.printed(typed), ScannedLabelText.tidied(typed))
                .flatMap(Optional::stream);
    }

    /** Those of these texts that name no item for this organisation, because they fit several. Call it outside transactions. */
    public Set<String> ambiguous(OrganisationId self, Collection<String> texts) {
        Map<String, PrintedSerial> printed = new HashMap<>();
        texts.forEach(text -> ScannedLabelText.printed(text).ifPresent(serial -> printed.put(text, serial)));
        printed.values().retainAll(serials.ambiguous(self, Set.copyOf(printed.values())));
        return printed.keySet();
    }

    private boolean meansOriginal(OrganisationId self, @Nullable IssuedItem original, SerialIndex.AdoptedItem standIn) {
        return original != null
                && (original.brand().equals(self)
                        || (!standIn.brand().equals(self)
                                && serials.isOfVoidedSupply(self, original.brand(), original.ref(), original.index())));
    }

    public Optional<Code> read(OrganisationId self, String text) {
        return Optional.ofNullable(read(self, List.of(text)).get(text));
    }

    /** The code of a serial that anybody may look up, because it cannot be guessed. */
    public Optional<Code> readRandom(OrganisationId brand, PrintedSerial serial) {
        return serials.findRandom(brand, serial)
                .or(() -> serial.withoutLot().flatMap(shorter -> serials.findRandom(brand, shorter)))
                .flatMap(item -> ItemCodeAccessService.ofShownSerial(batch(item.ref()), item));
    }

    /** The item's adopted serial, if it has one; in a session on its brand's database. */
    public Optional<PrintedSerial> serial(IssuedItem item) {
        return batchCache.of(item.brand(), item.ref()).flatMap(batch -> batch.serial(item.index()));
    }

    /** What is printed on the item of this code: its adopted serial, else the code. Call it outside transactions. */
    public String label(Code code) {
        return batch(code.ref())
                .flatMap(batch -> batch.serial(code))
                .map(PrintedSerial::name)
                .orElse(code.value());
    }

    /** Whether the batch's items have serials that can be guessed, so that a scan shows no possession. Call it outside transactions. */
    public boolean isGuessable(BatchRef ref) {
        return batch(ref).filter(BatchCache.Batch::isGuessable).isPresent();
    }

    /** Whether the item's code was ordered after this time, in milliseconds since 1970. Call it outside transactions. */
    public boolean isOrderedAfter(IssuedItem item, long time) {
        return batch(item.ref()).filter(batch -> batch.orderedAt() > time).isPresent();
    }

    /** The brand whose batch a code names; empty when the chain has no such batch of a brand on this platform. */
    public Optional<OrganisationId> issuer(Code code) {
        return codeBatchIssuerRepository.owner(code.ref());
    }

    /** The item of a code, if this brand issued it; in a transaction on the brand's database. */
    public Optional<IssuedItem> locate(OrganisationId brand, Code code) {
        return batchCache
                .of(brand, code.ref())
                .map(batch -> locate(batch, List.of(code)).get(code));
    }

    /** Finds the items of one batch later, without the database. It holds the batch's key in memory for as long as it is kept. */
    public Optional<Function<Code, Optional<IssuedItem>>> locator(OrganisationId brand, BatchRef ref) {
        return batchCache
                .of(brand, ref)
                .map(batch ->
                        code -> Optional.ofNullable(locate(batch, List.of(code)).get(code)));
    }

    /** The items of many codes; codes that were never issued are left out. */
    public Map<Code, IssuedItem> locate(Collection<Code> codes) {
        Map<BatchRef, List<Code>> byRef = codes.stream().distinct().collect(Collectors.groupingBy(Code::ref));
        Map<Code, IssuedItem> found = new LinkedHashMap<>();
        byRef.forEach((ref, ofBatch) -> batch(ref).ifPresent(batch -> found.putAll(locate(batch, ofBatch))));
        return found;
    }

    private static Map<Code, IssuedItem> locate(BatchCache.Batch batch, List<Code> codes) {
        return batch.withCodes(derived -> {
            Map<Code, IssuedItem> found = new LinkedHashMap<>();
            codes.forEach(code -> derived.index(code)
                    .ifPresent(index -> found.put(code, batch.facts().item(code, index))));
            return found;
        });
    }

    private Optional<BatchCache.Batch> batch(BatchRef ref) {
        return codeBatchIssuerRepository.owner(ref).flatMap(brand -> batchCache.read(brand, ref));
    }

    /** Issued codes that differ from a mistyped one in one symbol or by two neighbours that changed places, or by the keyboard, as suggestions. */
    public List<Code> nearest(String mistyped) {
        return locate(Stream.concat(
                                Code.near(ScannedLabelText.of(mistyped).serial()).stream(),
                                ScannedLabelText.onOtherKeyboards(mistyped).stream())
                        .toList())
                .values()
                .stream()
                .map(IssuedItem::code)
                .toList();
    }

    /** Empty when the chain has no such batch of a brand on this platform. */
    public Optional<IssuedBatch> findBatch(BatchRef ref) {
        return batch(ref).map(BatchCache.Batch::facts);
    }

    /** Gives the index of each code of one of the brand's batches; call it in a transaction on the brand's database. */
    public Function<Code, OptionalInt> indexes(OrganisationId brand, BatchRef ref) {
        BatchCache.Batch batch = batchCache.of(brand, ref).orElseThrow();
        return code -> batch.withCodes(codes -> codes.index(code));
    }

    /** Whether the typed text could be some item's hidden code, and so is no typing error. */
    public static boolean looksLikeHiddenCode(String typed) {
        return BatchCodeGenerator.isInnerForm(typed);
    }

    /** The same for a text that may be anything. One in 32 barcodes has that form too, and next to no hidden code has only digits. */
    public static boolean isHiddenCodeAlone(String text) {
        return looksLikeHiddenCode(text) && !CrockfordBase32.tidy(text).matches("[0-9]+");
    }

    /** Whether the typed text is the item's hidden code, or its cap maker's inner code; in a transaction on its brand's database. */
    public boolean isHiddenCode(IssuedItem item, String typed) {
        BatchCache.Batch batch = batchCache.of(item.brand(), item.ref()).orElseThrow();
        String hidden = batch.withCodes(codes -> codes.inner(item.code()));
        return MessageDigest.isEqual(
                        hidden.getBytes(StandardCharsets.UTF_8),
                        CrockfordBase32.tidy(typed).getBytes(StandardCharsets.UTF_8))
                || (batch.isAdopted()
                        && innerForms(typed)
                                .flatMap(serial -> serials.findLinked(item.brand(), serial, LabelLink.HIDDEN).stream())
                                .anyMatch(found -> found.ref().equals(item.ref()) && found.index() == item.index()));
    }

    /** Opens the commitment of an item; in a transaction on its brand's database. */
    public CodeOpening open(IssuedItem item) {
        BatchCache.Batch batch = batchCache.of(item.brand(), item.ref()).orElseThrow();
        return new CodeOpening(
                batch.withCodes(derived -> derived.salt(item.index())),
                trees.path(
                        item, tree -> batch.withCodes(derived -> tree.chunkAround(item.index(), derived::commitment))));
    }
}
