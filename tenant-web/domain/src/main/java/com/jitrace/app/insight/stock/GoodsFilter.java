package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.arrival.ArrivalQueries;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import java.util.function.Supplier;

/**
 * Which groups of goods a list shows; "" leaves a side open.
 *
 * @param text part of a product's name or GTIN, or a batch
 * @param holder party id of the holder or the receiver, or {@link #SELF}
 * @param place ISO 3166 country or region
 */
public record GoodsFilter(String text, String product, String holder, String place, Stage stage) {
    public static final String SELF = "me";

    /** Where in their life the goods are. */
    public enum Stage {
        /** Everything that can still move. */
        CURRENT,
        ISSUED,
        STOCK,
        /** On the way to this organisation; not the parts that its gate keeps out by a shipment to itself. */
        INCOMING,
        WAY,
        LATE,
        SOLD,
        /** Cancelled, scrapped or built in. */
        ENDED
    }

    public static GoodsFilter of(Stage stage) {
        return new GoodsFilter("", "", "", "", stage);
    }

    boolean dependsOnArrivals() {
        return !holder.isEmpty()
                || !place.isEmpty()
                || List.of(Stage.STOCK, Stage.WAY, Stage.LATE).contains(stage);
    }

    /** @param placeOfRow read only if the filter names a place */
    Sql condition(GoodsNameQueries goodsNameQueries, ArrivalQueries arrivals, Supplier<Sql> placeOfRow) {
        List<String> holders = holder.equals(SELF) ? goodsNameQueries.ownParties() : List.of(Sql.ascii(holder));
        return Sql.of(
                        "? AND ? AND ? AND ?",
                        stage(goodsNameQueries, arrivals),
                        goodsNameQueries.followed(),
                        goodsNameQueries.batches(text, product),
                        place.isEmpty() ? at("") : at(place, placeOfRow.get()))
                .andIf(
                        !holder.isEmpty(),
                        "custodian IN (?) AND NOT ? OR addressee IN (?) OR ? AND custodian = ''",
                        holders,
                        arrivals.isDelivered(),
                        holders,
                        holder.equals(SELF));
    }

    /** The condition for rows in this country or region; for all rows if it is "". */
    public static Sql at(String place) {
        return at(place, Sql.of("place"));
    }

    /** The same for rows whose place is this expression. */
    public static Sql at(String place, Sql ofRow) {
        return place.isEmpty()
                ? Sql.of("TRUE")
                : Sql.of(place.length() == 2 ? "LEFT(?, 2) = ?" : "? = ?", ofRow, Sql.ascii(place));
    }

    private Sql stage(GoodsNameQueries goodsNameQueries, ArrivalQueries arrivals) {
        return switch (stage) {
            case CURRENT -> Sql.of("status IN ('issued', 'released')");
            case ISSUED -> Sql.of("status = 'issued'");
            case STOCK -> Sql.of("status = 'released' AND NOT ?", arrivals.isOnTheWay());
            case INCOMING ->
                Sql.of(
                        "addressee IN (?) AND (custodian <> addressee OR NOT EXISTS (SELECT 1 FROM receiving_part gated WHERE gated.ref = rm_holding.ref))",
                        goodsNameQueries.ownParties());
            case WAY -> arrivals.isOnTheWay();
            case LATE -> arrivals.isLate();
            case SOLD -> Sql.of("status = 'sold'");
            case ENDED -> Sql.of("status NOT IN ('issued', 'released', 'sold')");
        };
    }
}
