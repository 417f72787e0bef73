package com.jitrace.app.goods.nfc;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Knows which items carry a tag, and their keys. */
@ApplicationScoped
public class TaggedItemLookup {
    private static final QueryCache.Query<List<NfcTagRangeRepository.FileRange>> RANGES =
            new QueryCache.Query<>("tag_range");

    private final Databases databases;
    private final CodeLookup codeLookup;
    private final QueryCache cache;
    private final ItemCodeAccessService itemCodeAccessService;
    private final NfcTagRangeRepository nfcTagRangeRepository;

    @Inject
    TaggedItemLookup(
            Databases databases,
            CodeLookup codeLookup,
            QueryCache cache,
            ItemCodeAccessService itemCodeAccessService,
            NfcTagRangeRepository nfcTagRangeRepository) {
        this.itemCodeAccessService = itemCodeAccessService;
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.cache = cache;
        this.nfcTagRangeRepository = nfcTagRangeRepository;
    }

    /** All files have the same keys for an item, so the last change to any of them decides. */
    public boolean contains(IssuedItem item) {

        return databases
                .readOnly(
                        item.brand(),
                        () -> cache.get(RANGES, List.of(item.ref()), () -> nfcTagRangeRepository.rangesOf(item)))
                .stream()
                .filter(range -> range.firstIndex() <= item.index() && item.index() <= range.lastIndex())
                .max(Comparator.comparingLong(NfcTagRangeRepository.FileRange::changedAt)
                        .thenComparing(NfcTagRangeRepository.FileRange::withdrawn))
                .filter(last -> !last.withdrawn())
                .isPresent();
    }

    /** The item of a code, if it has a tag. */
    public Optional<IssuedItem> locate(Code code) {
        return codeLookup.locate(code).filter(this::contains);
    }

    public NfcTagKeys keys(IssuedItem item) {
        return new NfcTagKeys(
                itemCodeAccessService
                        .open(item.brand(), CodePurpose.TAP_CHECK, item.ref(), 1)
                        .orElseThrow()
                        .tagSecret(),
                item.code());
    }
}
