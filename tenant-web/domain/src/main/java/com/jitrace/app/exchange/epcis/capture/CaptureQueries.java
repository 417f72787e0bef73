package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.work.EpcisDueQueries;
import com.jitrace.app.insight.numbers.FollowedTable;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Tells the background work when captures are due, and open pages when they have changed. */
@ApplicationScoped
class CaptureQueries implements EpcisDueQueries, FollowedTable {
    private final NoteAuthors noteAuthors;

    @Inject
    CaptureQueries(NoteAuthors noteAuthors) {
        this.noteAuthors = noteAuthors;
    }

    @Override
    public List<Sql> dueTimes() {
        return List.of(
                CaptureJobRepository.dueTime(),
                OpenEventRepository.dueTime(),
                EpcisAnchorRepository.dueTime(noteAuthors.areAllowed()));
    }

    @Override
    public Sql stamp() {
        return Sql.of(
                "CONCAT_WS('.', (SELECT MAX(finished_at) FROM epcis_capture WHERE state = 'ENDED'), (SELECT COUNT(*) FROM epcis_capture WHERE state IN ('NEW', 'PLANNED', 'STORED')))");
    }
}
