package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the goods that a notice names by their batch. */
@Dependent
class QualityNoticeGoodsQueries {
    private static final Pattern BATCH = Pattern.compile("[0-9A-Z]{5}");

    private final ItemRunRepository itemRunRepository;

    @Inject
    QualityNoticeGoodsQueries(ItemRunRepository itemRunRepository) {
        this.itemRunRepository = itemRunRepository;
    }

    /** The visible part of a batch that another brand issued. */
    Optional<QualityNoticeGoods> batch(String text) {
        if (!BATCH.matcher(text).matches()) {
            return Optional.empty();
        }
        return itemRunRepository.bounds(Sql.of("r.ref = ?", text)).stream()
                .map(items -> ItemStateRun.spansOf(items).getFirst())
                .map(span -> NamedGoodsFinder.stretch(new BatchRef(text), span.first(), span.last()))
                .findFirst();
    }
}
