package com.jitrace.chain.signing;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The little of edwards25519 (RFC 8032, 5.1) that a test needs to make points of the wrong order. Slow. */
final class Curve {
    static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));
    static final BigInteger P = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));

    private static final BigInteger D = BigInteger.valueOf(-121_665)
            .multiply(BigInteger.valueOf(121_666).modInverse(P))
            .mod(P);

    record Point(BigInteger x, BigInteger y) {
        Point plus(Point other) {
            BigInteger t = D.multiply(x)
                    .multiply(other.x)
                    .multiply(y)
                    .multiply(other.y)
                    .mod(P);
            return new Point(
                    divided(x.multiply(other.y).add(other.x.multiply(y)), BigInteger.ONE.add(t)),
                    divided(y.multiply(other.y).add(x.multiply(other.x)), BigInteger.ONE.subtract(t)));
        }

        byte[] encoded() {
            return little(x.testBit(0) ? y.setBit(255) : y);
        }
    }

    private Curve() {}

    private static BigInteger divided(BigInteger above, BigInteger below) {
        return above.multiply(below.modInverse(P)).mod(P);
    }

    static Optional<Point> decoded(byte[] encoded) {
        BigInteger all = number(encoded);
        BigInteger y = all.clearBit(255);
        BigInteger square =
                divided(y.pow(2).subtract(BigInteger.ONE), D.multiply(y.pow(2)).add(BigInteger.ONE));
        BigInteger x = square.modPow(P.add(BigInteger.valueOf(3)).shiftRight(3), P);
        if (!x.pow(2).mod(P).equals(square)) {
            x = x.multiply(BigInteger.TWO.modPow(P.shiftRight(2), P)).mod(P);
        }
        return x.pow(2).mod(P).equals(square)
                ? Optional.of(new Point(
                        x.testBit(0) == all.testBit(255) ? x : P.subtract(x).mod(P), y))
                : Optional.empty();
    }

    /** The eight multiples of this point of order eight, the neutral point last. */
    static List<Point> multiples(Point ofOrderEight) {
        List<Point> all = new ArrayList<>(List.of(ofOrderEight));
        while (all.size() < 8) {
            all.add(all.getLast().plus(ofOrderEight));
        }
        return all;
    }

    /** These points with either sign bit, and every y that is not reduced. */
    static List<byte[]> spellings(List<Point> points) {
        Set<BigInteger> all = new LinkedHashSet<>();
        points.forEach(point -> all.add(point.y()));
        for (int above = 0; above < 19; above++) {
            all.add(P.add(BigInteger.valueOf(above)));
        }
        List<byte[]> spellings = new ArrayList<>();
        all.forEach(y -> spellings.addAll(List.of(little(y), little(y.setBit(255)))));
        return spellings;
    }

    static BigInteger number(byte[] little) {
        byte[] big = new byte[little.length];
        for (int i = 0; i < little.length; i++) {
            big[i] = little[little.length - 1 - i];
        }
        return new BigInteger(1, big);
    }

    /** 32 bytes. */
    static byte[] little(BigInteger number) {
        byte[] big = number.toByteArray();
        byte[] little = new byte[32];
        for (int i = 0; i < Math.min(big.length, little.length); i++) {
            little[i] = big[big.length - 1 - i];
        }
        return little;
    }
}
