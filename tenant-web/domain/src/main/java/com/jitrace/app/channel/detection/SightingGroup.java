package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.consumer.scananalysis.Concern;
import com.jitrace.app.consumer.scananalysis.GoodsSighted;
import com.jitrace.app.consumer.scananalysis.LotSightings;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/**
 * The sightings that share an alert with this one: those of its batch for unreleased and cancelled codes, else those of its holder's lot. Goods
 * without a lot are grouped by their batch.
 */
record SightingGroup(Session session, GoodsSighted sighted) {
    Concern concern() {
        return Concern.valueOf(sighted.concern());
    }

    private boolean isOfBatch() {
        return concern() == Concern.NOT_RELEASED || concern() == Concern.CANCELLED;
    }

    private Sql rows() {
        return isOfBatch()
                ? Sql.of("ref = ?", sighted.batch())
                : Sql.of(
                                "holder = ? AND product_id = ? AND lot = ?",
                                sighted.holder(),
                                sighted.product(),
                                sighted.lot())
                        .andIf(sighted.lot().isEmpty(), "ref = ?", sighted.batch());
    }

    private Sql concerned() {
        return rows().andIf(true, "concern = ?", sighted.concern());
    }

    AlertFinding.Extent extent() {
        return extent(concerned());
    }

    /** The same for the guessed places or for the named ones. */
    AlertFinding.Extent extent(boolean guessed) {
        return extent(concerned().andIf(true, "guessed = ?", guessed));
    }

    private AlertFinding.Extent extent(Sql condition) {
        List<String> places = Sql.of(
                        "SELECT place FROM item_sighting WHERE ? AND place <> '' GROUP BY place ORDER BY COUNT(*) DESC, place LIMIT ?",
                        condition,
                        AlertFinding.PLACES_MAX)
                .texts(session);
        return Sql.of("SELECT COUNT(DISTINCT ref, item_index), COUNT(*) FROM item_sighting WHERE ?", condition)
                .list(session, row -> new AlertFinding.Extent(row.getInt(1), row.getInt(2), places))
                .getFirst();
    }

    LotSightings lot() {
        return Sql.of("SELECT " + LotSightings.COLUMNS + " FROM item_sighting WHERE ?", rows())
                .list(session, LotSightings::read)
                .getFirst();
    }

    /** The region in which most of the goods were last recorded. */
    Optional<String> origin() {
        return Sql.of(
                        "SELECT origin FROM item_sighting WHERE ? AND origin <> '' GROUP BY origin ORDER BY COUNT(*) DESC, origin LIMIT 1",
                        concerned())
                .texts(session)
                .stream()
                .findFirst();
    }

    AlertFinding finding(
            AlertKind kind, Strength strength, AlertFinding.Extent extent, List<AlertFinding.Reason> reasons) {
        if (isOfBatch()) {
            return new AlertFinding(
                    kind,
                    sighted.batch(),
                    strength,
                    "",
                    new AlertFinding.Goods(sighted.product(), "", sighted.batch(), -1),
                    extent,
                    reasons);
        }
        String ref = sighted.lot().isEmpty() ? sighted.batch() : "";
        return new AlertFinding(
                kind,
                String.join(" ", sighted.holder(), sighted.product(), ref, sighted.lot()),
                strength,
                sighted.holder(),
                new AlertFinding.Goods(sighted.product(), sighted.lot(), ref, -1),
                extent,
                reasons);
    }
}
