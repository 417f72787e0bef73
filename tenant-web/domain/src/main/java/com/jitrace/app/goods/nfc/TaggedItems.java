package com.jitrace.app.goods.nfc;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.RevealingCodes;
import com.jitrace.app.goods.code.RevealingCodes.CodePurpose;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Knows which items carry a tag, and their keys. */
@ApplicationScoped
public class TaggedItems {
    private static final QueryCache.Query<List<FileRange>> RANGES = new QueryCache.Query<>("tag_range");

    private final Databases databases;
    private final CodeLookup codeLookup;
    private final QueryCache cache;
    private final RevealingCodes revealing;

    @Inject
    TaggedItems(Databases databases, CodeLookup codeLookup, QueryCache cache, RevealingCodes revealing) {
        this.revealing = revealing;
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.cache = cache;
    }

    /** @param changedAt when it was written or, later, withdrawn */
    private record FileRange(int firstIndex, int lastIndex, long changedAt, boolean withdrawn) {}

    /** All files have the same keys for an item, so the last change to any of them decides. */
    public boolean contains(IssuedItem item) {
        Sql ranges = Sql.of(
                "SELECT first_index, last_index, GREATEST(created_at, withdrawn_at) AS changed_at, withdrawn_at > 0 AS withdrawn FROM tag_range WHERE ref = ?",
                item.ref());
        return databases
                .read(
                        item.brand(),
                        session -> cache.get(
                                session, RANGES, List.of(item.ref()), () -> ranges.list(session, FileRange.class)))
                .stream()
                .filter(range -> range.firstIndex() <= item.index() && item.index() <= range.lastIndex())
                .max(Comparator.comparingLong(FileRange::changedAt).thenComparing(FileRange::withdrawn))
                .filter(last -> !last.withdrawn())
                .isPresent();
    }

    /** The time for a change, which is later than all others whatever the clocks of the web nodes say. */
    static long changeTime(Session session, long now) {
        return Math.max(
                now,
                Sql.of("SELECT MAX(GREATEST(created_at, withdrawn_at)) + 1 FROM tag_range")
                        .number(session));
    }

    /** The item of a code, if it has a tag. */
    public Optional<IssuedItem> locate(Code code) {
        return codeLookup.locate(code).filter(this::contains);
    }

    public TagKeys keys(IssuedItem item) {
        return new TagKeys(
                revealing
                        .open(item.brand(), CodePurpose.TAP_CHECK, item.ref(), 1)
                        .orElseThrow()
                        .tagSecret(),
                item.code());
    }
}
