package com.jitrace.app.goods.nfc;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The NDEF file of a tag that opens this link, and the settings that make the chip sign each read (NXP AN12196). */
record NfcTagContent(String link) {
    private static final int FILE_BYTES_MAX = 256;

    /** The file's length, the header of one short URI record, and the byte that stands for the scheme. */
    private static final int HEADER_BYTES = 7;

    /** Anybody reads and key 0 writes. UID and counter are mirrored as ASCII, encrypted with key 2 and signed with key 1. */
    private static final String SETTINGS = "4000E0C1F121";

    private static final String BEFORE_MAC = "&c=";
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /** The link with zeros where the chip puts its message. */
    String template() {
        return link + "?e=" + "0".repeat(NfcSunMessage.DATA_DIGITS) + BEFORE_MAC + "0".repeat(NfcSunMessage.MAC_DIGITS);
    }

    boolean fitsOnChip() {
        return fileBytes() <= FILE_BYTES_MAX;
    }

    int dataOffset() {
        return macOffset() - BEFORE_MAC.length() - NfcSunMessage.DATA_DIGITS;
    }

    int macOffset() {
        return fileBytes() - NfcSunMessage.MAC_DIGITS;
    }

    /** The content of file 02 in hex. */
    String ndefFile() {
        byte[] uri = withoutScheme();
        String scheme = link.startsWith("https:") ? "04" : "03";
        return "%04XD101%02X55%s%s".formatted(fileBytes() - Short.BYTES, uri.length + 1, scheme, HEX.formatHex(uri));
    }

    /** The data of ChangeFileSettings in hex. The MAC's input is empty, because its key belongs to this item alone. */
    String fileSettings() {
        return "%s%02X0000%02X0000%02X0000".formatted(SETTINGS, dataOffset(), macOffset(), macOffset());
    }

    private int fileBytes() {
        return HEADER_BYTES + withoutScheme().length;
    }

    private byte[] withoutScheme() {
        return template().substring(link.indexOf("://") + "://".length()).getBytes(StandardCharsets.US_ASCII);
    }
}
