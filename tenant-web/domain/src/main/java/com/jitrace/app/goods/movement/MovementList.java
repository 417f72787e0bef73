package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A command for one act with many goods, like the rows of a file. {@link RecordingMovements} checks it row by row in few queries, and records the
 * accepted rows in one transaction.
 *
 * @param act one of {@link #ACTS}
 */
public record MovementList(String act, List<Row> rows) {
    public static final List<String> ACTS = List.of("ship", "receive", "sell", "return", "release", "pack");

    public MovementList {
        if (!ACTS.contains(act)) {
            throw new IllegalArgumentException("no list can have the act " + act);
        }
        rows = List.copyOf(rows);
    }

    /** The subject of a row: an item that was named by its code, or a unit by its SSCC or id. */
    public record Named(Optional<IssuedItem> item, String unit) {}

    /**
     * One item or unit. No two rows of a list have the same number or the same goods.
     *
     * @param row the number by which refusals name it
     * @param at when it happened, milliseconds since 1970, UTC
     * @param other the addressee of a shipment, the unit to pack into, the lot of a release, or ""
     * @param advice counts only for a shipment
     */
    public record Row(int row, Named named, Optional<PlaceInput> where, long at, String other, DespatchAdvice advice) {
        public Row(int row, Named named, Optional<PlaceInput> where, long at, String other) {
            this(row, named, where, at, other, DespatchAdvice.NONE);
        }
    }

    /**
     * Why a row cannot be recorded.
     *
     * @param ofTarget whether it is about the unit to pack into
     */
    public record RowRefusal(Refusal refusal, boolean ofTarget) {}

    /** A list that the rules were asked about. Only the check makes one, so a large list is recorded without asking them twice. */
    public static final class Checked {
        private final OrganisationId organisation;
        private final MovementList list;
        private final Map<Integer, RowRefusal> refusals;
        private final Optional<Refusal> ofWholeList;

        Checked(
                OrganisationId organisation,
                MovementList list,
                Map<Integer, RowRefusal> refusals,
                Optional<Refusal> ofWholeList) {
            this.organisation = organisation;
            this.list = new MovementList(
                    list.act(),
                    list.rows().stream()
                            .filter(row -> !refusals.containsKey(row.row()))
                            .toList());
            this.refusals = Collections.unmodifiableMap(new TreeMap<>(refusals));
            this.ofWholeList = ofWholeList;
        }

        /** The rows without a refusal. */
        public List<Row> accepted() {
            return list.rows();
        }

        /** By the number of the row. */
        public Map<Integer, RowRefusal> refusals() {
            return refusals;
        }

        String act() {
            return list.act();
        }

        OrganisationId organisation() {
            return organisation;
        }

        /** It is given when the list is to be recorded. */
        Optional<Refusal> ofWholeList() {
            return ofWholeList;
        }
    }
}
