package com.jitrace.app.supply.gate;

import java.util.List;

/**
 * Takes the sample from the lot's size, by the single sampling plans for normal inspection of ISO 2859-1 and GB/T 2828.1 (tables 1 and 2-A).
 *
 * @param aql the acceptance quality limit in percent, one of {@link #LIMITS}
 */
public record AqlSamplingPlan(Level level, String aql) implements LotSamplingPlan {
    /** The columns of table 2-A that are offered. */
    public static final List<String> LIMITS =
            List.of("0.065", "0.10", "0.15", "0.25", "0.40", "0.65", "1.0", "1.5", "2.5", "4.0", "6.5", "10");

    private static final List<Integer> LOT_SIZES_UP_TO =
            List.of(8, 15, 25, 50, 90, 150, 280, 500, 1_200, 3_200, 10_000, 35_000, 150_000, 500_000);
    private static final String CODE_LETTERS = "ABCDEFGHJKLMNPQR";
    private static final List<Integer> SAMPLE_SIZES =
            List.of(2, 3, 5, 8, 13, 20, 32, 50, 80, 125, 200, 315, 500, 800, 1_250, 2_000);

    /** Each column of table 2-A has these from the third row below its plan with the acceptance number 0. */
    private static final List<Integer> ACCEPTANCE_NUMBERS = List.of(1, 2, 3, 5, 7, 10, 14, 21);

    /** The inspection levels: four special and three general ones. */
    public enum Level {
        S1("AAAABBBBCCCCDDD"),
        S2("AAABBBCCCDDDEEE"),
        S3("AABBCCDDEEFFGGH"),
        S4("AABCCDEEFGGHJJK"),
        I("AABCCDEFGHJKLMN"),
        II("ABCDEFGHJKLMNPQ"),
        III("BCDEFGHJKLMNPQR");

        /** Its column of table 1: the sample size code letter for each range of lot sizes. */
        private final String codeLetters;

        Level(String codeLetters) {
            this.codeLetters = codeLetters;
        }

        /** As the standard prints it, like S-2. */
        public String printed() {
            return name().replace("S", "S-");
        }
    }

    public AqlSamplingPlan {
        if (!LIMITS.contains(aql)) {
            throw new IllegalArgumentException("no acceptance quality limit: " + aql);
        }
    }

    /** Follows the table's arrows to the nearest row that has a plan. */
    @Override
    public Fixed forLotOf(int parts) {
        int range = (int) LOT_SIZES_UP_TO.stream().filter(most -> parts > most).count();
        int row = CODE_LETTERS.indexOf(level.codeLetters.charAt(range));
        int rowOfZero = CODE_LETTERS.indexOf('L') - LIMITS.indexOf(aql);
        if (rowOfZero >= 0 && row <= rowOfZero + 1) {
            return new Fixed(SAMPLE_SIZES.get(rowOfZero), 0).forLotOf(parts);
        }
        int rowOfOne = rowOfZero + 3;
        int step = Math.clamp(row - rowOfOne, 0, ACCEPTANCE_NUMBERS.size() - 1);
        return new Fixed(SAMPLE_SIZES.get(rowOfOne + step), ACCEPTANCE_NUMBERS.get(step)).forLotOf(parts);
    }
}
