package com.jitrace.app.geo;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Finds the numbers of cities by any of their names. It keeps 46 bits of each name's hash: 3 MB, where a map of the names would take ten times that. */
final class CityNames {
    private static final int NUMBER_BITS = 18;
    private static final long NUMBER_MASK = (1L << NUMBER_BITS) - 1;

    private final long[] usual;
    private final long[] further;
    private final int[] inhabitants;

    /** @param names for each city, its folded English and Chinese names */
    CityNames(List<List<String>> names) {
        if (names.size() > NUMBER_MASK) {
            throw new IllegalArgumentException(names.size() + " cities");
        }
        int[] people = new int[names.size()];
        LongStream.Builder others = LongStream.builder();
        CompressedTableReader.read("city-names.csv.gz", fields -> {
            int city = Integer.parseInt(fields[0]);
            people[city] = Integer.parseInt(fields[1]);
            Arrays.stream(fields).skip(2).forEach(name -> others.add(key(folded(name)) | city));
        });
        inhabitants = people;
        further = others.build().sorted().toArray();
        usual = LongStream.range(0, names.size())
                .flatMap(city -> names.get((int) city).stream().mapToLong(name -> key(name) | city))
                .sorted()
                .toArray();
    }

    /** Also without the Chinese character for "city". */
    static String folded(String name) {
        String folded = SpellingNormaliser.fold(name);
        return folded.length() > 2 && folded.endsWith("市") ? folded.substring(0, folded.length() - 1) : folded;
    }

    /** The largest first. A town's former or foreign name does not count against a city of five times its size that usually has this name. */
    List<Integer> find(String typed) {
        if (folded(typed).isEmpty()) {
            return List.of();
        }
        long key = key(folded(typed));
        int largest = cities(usual, key).map(city -> inhabitants[city]).max().orElse(0);
        return IntStream.concat(
                        cities(usual, key), cities(further, key).filter(city -> inhabitants[city] > largest / 5))
                .distinct()
                .boxed()
                .sorted(Comparator.comparingInt(city -> -inhabitants[city]))
                .toList();
    }

    int inhabitants(int city) {
        return inhabitants[city];
    }

    private static IntStream cities(long[] sorted, long key) {
        int first = -Arrays.binarySearch(sorted, key - 1) - 1;
        return Arrays.stream(sorted, first, sorted.length)
                .takeWhile(one -> (one & ~NUMBER_MASK) == key)
                .mapToInt(one -> (int) (one & NUMBER_MASK));
    }

    private static long key(String folded) {
        long hash = 1;
        for (int i = 0; i < folded.length(); i++) {
            hash = (Long.rotateLeft(hash, 29) ^ folded.charAt(i)) * 0x9E3779B97F4A7C15L;
        }
        return hash & ~NUMBER_MASK;
    }
}
