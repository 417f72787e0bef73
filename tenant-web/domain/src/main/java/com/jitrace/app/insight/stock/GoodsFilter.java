package com.jitrace.app.insight.stock;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;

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

    Sql condition(KnownNames names, long now) {
        List<String> holders = holder.equals(SELF) ? names.ownParties() : List.of(Sql.ascii(holder));
        return Sql.of(
                        "? AND ? AND ? AND ?",
                        stage(names, now),
                        names.followed(),
                        names.batches(text, product),
                        at(place))
                .andIf(
                        !holder.isEmpty(),
                        "custodian IN (?) OR addressee IN (?) OR ? AND custodian = ''",
                        holders,
                        holders,
                        holder.equals(SELF));
    }

    /** The condition for rows in this country or region; for all rows if it is "". */
    public static Sql at(String place) {
        return place.isEmpty() ? Sql.of("TRUE") : Sql.of("? IN (place, LEFT(place, 2))", Sql.ascii(place));
    }

    private Sql stage(KnownNames names, long now) {
        return switch (stage) {
            case CURRENT -> Sql.of("status IN ('issued', 'released')");
            case ISSUED -> Sql.of("status = 'issued'");
            case STOCK -> Sql.of("status = 'released' AND addressee = ''");
            case INCOMING ->
                Sql.of(
                        "addressee IN (?) AND (custodian <> addressee OR NOT EXISTS (SELECT 1 FROM receiving_part gated WHERE gated.ref = rm_holding.ref))",
                        names.ownParties());
            case WAY -> Sql.of("addressee <> ''");
            case LATE -> Sql.of("due BETWEEN 1 AND ?", now);
            case SOLD -> Sql.of("status = 'sold'");
            case ENDED -> Sql.of("status NOT IN ('issued', 'released', 'sold')");
        };
    }
}
