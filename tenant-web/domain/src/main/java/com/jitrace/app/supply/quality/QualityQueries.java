package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.RunRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the goods that a notice names by their batch. */
@Dependent
class QualityQueries {
    private static final Pattern BATCH = Pattern.compile("[0-9A-Z]{5}");

    private final RunRepository runRepository;

    @Inject
    QualityQueries(RunRepository runRepository) {
        this.runRepository = runRepository;
    }

    /** The visible part of a batch that another brand issued. */
    Optional<NoticeGoods> batch(String text) {
        if (!BATCH.matcher(text).matches()) {
            return Optional.empty();
        }
        return runRepository.bounds(Sql.of("r.ref = ?", text)).stream()
                .map(items -> Run.Span.of(items).getFirst())
                .map(span -> NamedGoodsFinder.stretch(text, span.first(), span.last()))
                .findFirst();
    }
}
