package com.jitrace.app.sync.projection;

import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the days of sales from the organisation's own database. They are no part of the read model, so a rebuild reads them beforehand. */
@Dependent
class SaleTimeReader {
    private final ReadModelQueries readModelQueries;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    SaleTimeReader(ReadModelQueries readModelQueries, CommitmentOpeningRepository commitmentOpeningRepository) {
        this.readModelQueries = readModelQueries;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    /** Of the sales that these blocks record or take back. */
    SaleTimes read(List<BlockEntrySlice> blocks) {
        Set<String> commitments = blocks.stream()
                .flatMap(block -> block.entries().stream())
                .flatMap(line -> commitments(line.statement()))
                .collect(Collectors.toSet());
        return new SaleTimes(commitmentOpeningRepository.findAll(commitments).stream()
                .filter(opening -> !opening.text("day").isEmpty())
                .collect(Collectors.toMap(
                        CommitmentOpening::commitment, opening -> LocalDate.parse(opening.text("day")))));
    }

    private Stream<String> commitments(Statement statement) {
        return switch (statement) {
            case SellStatement sale -> sale.details().place().flatMap(EventPlace::open).stream();
            case CorrectStatement correction ->
                readModelQueries.stepsOf(correction.entry().toString()).stream()
                        .limit(1)
                        .map(ItemJourneyStep::opening);
            default -> Stream.empty();
        };
    }
}
