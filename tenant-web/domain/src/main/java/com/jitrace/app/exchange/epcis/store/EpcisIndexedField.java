package com.jitrace.app.exchange.epcis.store;

import com.jitrace.app.exchange.epcis.format.CbvVocabulary;
import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The values by which the index finds events. */
public enum EpcisIndexedField {
    TYPE("t", "type"),
    STEP("s", "bizStep"),
    DISPOSITION("d", "disposition"),
    READ_POINT("r", "readPoint/id"),
    LOCATION("l", "bizLocation/id"),
    EPC("e", String.join(" ", EpcisEvent.EPC_FIELDS)),
    CLASS("c", String.join(" ", EpcisEvent.CLASS_FIELDS)),
    REFERENCE("x", "bizTransactionList/bizTransaction sourceList/source destinationList/destination transformationID"),
    DECLARATION("w", "errorDeclaration/declarationTime"),
    /** Of an event that was made from a record and counts its items. */
    COUNTED_ENTRY("n", "jitrace:countedEntry");

    /** Longer values are cut; the query compares the whole value afterwards. */
    public static final int TERM_CHARACTERS_MAX = 200;
    /** Stands for the host of Digital Links, which would be a third of the index. */
    private static final String HOST_MARK = "^";

    private final String mark;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> paths;

    EpcisIndexedField(String mark, String paths) {
        this.mark = mark;
        this.paths = List.of(paths.split(" ", -1));
    }

    /** @param value in its comparable spelling */
    public String term(String value) {
        String term = mark + (value.startsWith(Epc.HOST) ? HOST_MARK + value.substring(Epc.HOST.length()) : value);
        return term.substring(0, Math.min(term.length(), TERM_CHARACTERS_MAX));
    }

    public String value(String term) {
        return term.startsWith(mark + HOST_MARK) ? Epc.HOST + term.substring(2) : term.substring(1);
    }

    static Set<String> terms(EpcisEvent event) {
        Set<String> all = new HashSet<>();
        for (EpcisIndexedField field : values()) {
            for (String path : field.paths) {
                event.texts(path).forEach(value -> all.add(field.term(CbvVocabulary.comparable(value))));
            }
        }
        return all;
    }

    /** Returns a text that sorts after the terms of all values with this beginning. */
    public String termAfterAllWith(String start) {
        return term(start) + Character.toString(Character.MAX_CODE_POINT);
    }
}
