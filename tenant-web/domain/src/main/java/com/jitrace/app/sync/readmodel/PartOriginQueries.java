package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Says who made parts, in which lots, and how they were shipped, in the open database. */
@Dependent
public class PartOriginQueries {

    /** An entry that commissioned or released the items first…last; its time is in milliseconds since 1970. */
    public record Making(int first, int last, PartyId author, String act, String region, long time) {
        /** The entry's place is that of its signer. */
        public Making by(PartyId maker) {
            return new Making(first, last, maker, act, "", time);
        }
    }

    private final Session session;

    @Inject
    PartOriginQueries(Session session) {
        this.session = session;
    }

    /** Those that overlap these items, in the order of the log. */
    public List<Making> makings(BatchRef ref, int first, int last) {
        return Sql.of(
                        "SELECT first_index AS first, last_index AS last, author, act, region, block_time AS time FROM rm_event"
                                + " WHERE ref = ? AND act IN ('commission', 'release') AND first_index <= ? AND last_index >= ? ORDER BY leaf_index",
                        ref,
                        last,
                        first)
                .list(session, Making.class);
    }

    /** A subquery for the steps that commission or release, with the columns {@code ref, first_index, last_index, author, act}. */
    public static Sql makingSteps() {
        return Sql.of(
                "SELECT ref, first_index, last_index, author, act FROM rm_event WHERE act IN ('commission', 'release')");
    }

    /** The production lots of these items; "" stands for those without one. */
    public List<String> lotsOf(BatchRef ref, int first, int last) {
        return Sql.of(
                        "SELECT DISTINCT lot FROM rm_run WHERE ref = ? AND first_index BETWEEN (SELECT MAX(first_index) FROM rm_run WHERE ref = ? AND first_index <= ?) AND ?",
                        ref,
                        ref,
                        first,
                        last)
                .texts(session);
    }

    /** A subquery for the ids of the units in which an item was shipped; "" for a shipment without one. */
    public static Sql shippingUnitsOf(BatchRef ref, int index) {
        return Sql.of(
                "SELECT via_unit FROM rm_event WHERE ref = ? AND act = 'ship' AND ? BETWEEN first_index AND last_index",
                ref,
                index);
    }
}
