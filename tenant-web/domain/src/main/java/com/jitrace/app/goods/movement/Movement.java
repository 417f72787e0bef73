package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.BrandShare;
import java.util.List;
import java.util.Optional;

/**
 * A step with goods, as the rules see it.
 *
 * @param act as entries write it, like "ship"
 * @param where the place; of a file's rows only the region
 * @param shares the goods, by brand
 * @param around the existing unit into which goods are packed or out of which they are taken, or ""
 * @param itemByItem whether refusals must name items even where these fill a case, as for the rows of a file
 */
public record Movement(
        String act, Optional<PlaceInput> where, List<BrandShare> shares, String around, boolean itemByItem) {
    public Movement {
        shares = List.copyOf(shares);
    }

    public static Movement of(String act, Optional<PlaceInput> where, List<BrandShare> shares) {
        return new Movement(act, where, shares, "", false);
    }

    public static Movement ofEachItem(String act, Optional<PlaceInput> where, List<BrandShare> shares) {
        return new Movement(act, where, shares, "", true);
    }
}
