package com.jitrace.chain.proof;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import java.net.URLDecoder;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is printed on an item (docs/spec/codes.md).
 *
 * @param gtin 14 digits, or "" for a code alone
 * @param printed the code before it was normalised, which may be an adopted serial
 */
public record PrintedItemLabel(String gtin, String code, String printed) {
    private static final String SYMBOLS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int CODE_SYMBOLS = 20;
    private static final int REF_SYMBOLS = 5;
    private static final int GTIN_DIGITS = 14;
    private static final int CHECK_POLYNOMIAL = 0b100101;
    private static final Pattern PATH =
            Pattern.compile("/(?:01/(\\d{8,14})(?:/22/[^/]+)?(?:/10/[^/]+)?/21|c)/([^/]+)/?");

    public PrintedItemLabel(String gtin, String code) {
        this(gtin, code, code);
    }

    public static PrintedItemLabel typed(String gtin, String code) {
        return new PrintedItemLabel(
                gtin,
                code.strip()
                        .replaceAll("[- ]|%20", "")
                        .toUpperCase(Locale.ROOT)
                        .replaceAll("[IL]", "1")
                        .replace('O', '0'),
                code);
    }

    /** Empty if this is not the raw path of an item's page. */
    public static Optional<PrintedItemLabel> inPath(String path) {
        Matcher found = PATH.matcher(path);
        if (!found.matches()) {
            return Optional.empty();
        }
        String gtin = found.group(1);
        return Optional.of(typed(
                gtin == null ? "" : "0".repeat(GTIN_DIGITS - gtin.length()) + gtin,
                URLDecoder.decode(found.group(2).replace("+", "%2B"), UTF_8)));
    }

    boolean isWellFormed() {
        if (code.length() != CODE_SYMBOLS || code.chars().anyMatch(symbol -> SYMBOLS.indexOf(symbol) < 0)) {
            return false;
        }
        int rest = 0;
        for (int at = 0; at < CODE_SYMBOLS; at++) {
            rest = (rest ^ SYMBOLS.indexOf(code.charAt(at))) << 1;
            rest = rest < SYMBOLS.length() ? rest : rest ^ CHECK_POLYNOMIAL;
        }
        return rest == 0;
    }

    String ref() {
        return code.substring(0, REF_SYMBOLS);
    }

    /** Its leaf hash in the commitment of its batch. */
    public Hash leaf(String salt) {
        require(gtin.length() == GTIN_DIGITS, "code: a GTIN has 14 digits");
        return MerkleLogTree.leafHash(
                Hash.tagged(DomainSeparationTag.ITEM, ProofJsonReader.salt(salt), (gtin + code).getBytes(UTF_8))
                        .bytes());
    }
}
