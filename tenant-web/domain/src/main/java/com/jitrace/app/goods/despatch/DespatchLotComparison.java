package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.despatch.DespatchDifference.DifferenceKind;
import com.jitrace.app.goods.despatch.DespatchDifference.DifferenceStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Compares what the data say with the goods, by product and lot. */
final class DespatchLotComparison {
    /** @param lot "" when it is not known */
    record LotAmount(String gtin, String product, String lot, long items) {
        LotAmount plus(long more) {
            return new LotAmount(gtin, product, lot, items + more);
        }
    }

    private final DifferenceStage stage;
    private final List<LotAmount> expected;
    private final List<LotAmount> found;

    private DespatchLotComparison(DifferenceStage stage, List<LotAmount> expected, List<LotAmount> found) {
        this.stage = stage;
        this.expected = summed(expected);
        this.found = summed(found);
    }

    /** A line without a lot takes any, and goods without a lot fit any line. */
    static List<DespatchDifference> ofAdvice(List<LotAmount> lines, List<LotAmount> shipped) {
        DespatchLotComparison comparison = new DespatchLotComparison(DifferenceStage.SHIPPING, lines, shipped);
        comparison.pairOff((line, goods) -> !line.isEmpty() && line.equalsIgnoreCase(goods));
        comparison.pairOff((line, goods) -> !line.isEmpty() && goods.isEmpty());
        comparison.pairOff((line, goods) -> line.isEmpty());
        return comparison.differences();
    }

    /** Other items of the right lot do not make up for missing ones, because each has a record of its own. */
    static List<DespatchDifference> ofCount(List<LotAmount> missing, List<LotAmount> surplus) {
        return new DespatchLotComparison(DifferenceStage.RECEIVING, missing, surplus).differences();
    }

    private List<DespatchDifference> differences() {
        List<DespatchDifference> all =
                pairOff((data, goods) -> !data.isEmpty() && !goods.isEmpty() && !data.equalsIgnoreCase(goods));
        expected.forEach(one -> all.add(new DespatchDifference(
                DifferenceKind.DATA_WITHOUT_GOODS, stage, one.gtin(), one.product(), one.lot(), "", one.items())));
        found.forEach(one -> all.add(new DespatchDifference(
                DifferenceKind.GOODS_WITHOUT_DATA, stage, one.gtin(), one.product(), "", one.lot(), one.items())));
        return all.stream().filter(one -> one.items() > 0).toList();
    }

    /** Takes equal numbers of a product from both sides where the lots pass the test, and returns the pairs as if their lots were wrong. */
    private List<DespatchDifference> pairOff(BiPredicate<String, String> lots) {
        List<DespatchDifference> pairs = new ArrayList<>();
        for (int e = 0; e < expected.size(); e++) {
            for (int f = 0; f < found.size(); f++) {
                LotAmount data = expected.get(e);
                LotAmount goods = found.get(f);
                long items = Math.min(data.items(), goods.items());
                if (items > 0 && data.gtin().equals(goods.gtin()) && lots.test(data.lot(), goods.lot())) {
                    expected.set(e, data.plus(-items));
                    found.set(f, goods.plus(-items));
                    pairs.add(new DespatchDifference(
                            DifferenceKind.WRONG_LOT,
                            stage,
                            goods.gtin(),
                            goods.product(),
                            data.lot(),
                            goods.lot(),
                            items));
                }
            }
        }
        return pairs;
    }

    private static List<LotAmount> summed(List<LotAmount> amounts) {
        Map<String, LotAmount> sums = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        amounts.forEach(one -> sums.merge(one.gtin() + " " + one.lot(), one, (sum, next) -> sum.plus(next.items())));
        return new ArrayList<>(sums.values());
    }
}
