package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.Consumer;
import org.hibernate.Session;

/** Scores a brand's stored days of checks again under other thresholds, item by item, in the caller's transaction. */
@Dependent
public class ScoreReplayQueries {
    /** The highest that an item's checks have reached. */
    public record Peak(BatchRef ref, int index, int checks, double points, SuspicionLevel level) {
        public long wholePoints() {
            return Math.round(points);
        }
    }

    private final Session session;

    @Inject
    ScoreReplayQueries(Session session) {
        this.session = session;
    }

    /** Gives the peak of each item that was checked from this day on. The receiver must not use the database. */
    public void forEachPeak(AlertThresholds thresholds, long firstEpochDay, Consumer<Peak> receiver) {
        Replay replay = new Replay(thresholds, receiver);
        Sql.of(
                        "SELECT ref, item_index, epoch_day, stage, IF(guessed, '', place) AS reader_place, checks, wrong_inner_codes, second_claims"
                                + " FROM item_check_day FORCE INDEX (PRIMARY) WHERE epoch_day >= ? ORDER BY ref, item_index, epoch_day",
                        firstEpochDay)
                .stream(session, replay::read)
                .ifPresent(receiver);
    }

    private static final class Replay {
        private final AlertThresholds thresholds;
        private final Consumer<Peak> receiver;
        private Peak peak = new Peak(BatchRef.NONE, -1, 0, 0, SuspicionLevel.NONE);
        private SuspicionScore score = SuspicionScore.ZERO;

        Replay(AlertThresholds thresholds, Consumer<Peak> receiver) {
            this.thresholds = thresholds;
            this.receiver = receiver;
        }

        /** Returns the peak of the row's item so far, and hands on that of the item before. */
        Peak read(ResultSet row) throws SQLException {
            BatchRef ref = new BatchRef(row.getString("ref"));
            int index = row.getInt("item_index");
            if (index != peak.index() || !ref.equals(peak.ref())) {
                if (peak.index() >= 0) {
                    receiver.accept(peak);
                }
                peak = new Peak(ref, index, 0, 0, SuspicionLevel.NONE);
                score = SuspicionScore.ZERO;
            }
            score = score.on(row.getLong("epoch_day"));
            boolean beforeRelease = row.getString("stage").equals(ItemState.ISSUED);
            int checks = row.getInt("checks");
            add(new CheckCountIncrement.Reader(row.getString("reader_place")), checks, beforeRelease);
            add(CheckCountIncrement.HiddenCode.WRONG, row.getInt("wrong_inner_codes"), beforeRelease);
            add(CheckCountIncrement.HiddenCode.SECOND_CLAIM, row.getInt("second_claims"), beforeRelease);
            SuspicionLevel highest = score.level().compareTo(peak.level()) > 0 ? score.level() : peak.level();
            peak = new Peak(ref, index, peak.checks() + checks, Math.max(peak.points(), score.total()), highest);
            return peak;
        }

        private void add(CheckCountIncrement addition, int times, boolean beforeRelease) {
            for (int i = 0; i < times; i++) {
                score = score.plus(addition, beforeRelease, thresholds);
            }
        }
    }
}
