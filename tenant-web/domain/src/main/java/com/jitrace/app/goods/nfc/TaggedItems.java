package com.jitrace.app.goods.nfc;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.RevealingCodes;
import com.jitrace.app.goods.code.RevealingCodes.CodePurpose;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.Run;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Knows which items carry a tag, and their keys. */
@ApplicationScoped
public class TaggedItems {
    private static final QueryCache.Query<List<Run.Span>> RANGES = new QueryCache.Query<>("tag_range");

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

    public boolean contains(IssuedItem item) {
        Sql ranges =
                Sql.of("SELECT first_index, last_index FROM tag_range WHERE ref = ? AND withdrawn_at = 0", item.ref());
        return databases
                .read(
                        item.brand(),
                        session -> cache.get(
                                session,
                                RANGES,
                                List.of(item.ref()),
                                () -> ranges.list(session, row -> new Run.Span(row.getInt(1), row.getInt(2)))))
                .stream()
                .anyMatch(span -> span.first() <= item.index() && item.index() <= span.last());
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
