package com.jitrace.app.exchange.epcis.format;

import java.util.List;
import java.util.Optional;

/** The standard vocabularies, whose words can be written bare, as URNs, as compact URIs or as web URIs (CBV 2.0, clause 7). */
public enum CbvVocabulary {
    BIZ_STEP("https://ref.gs1.org/cbv/BizStep-", "urn:epcglobal:cbv:bizstep:", "cbv:BizStep-"),
    DISPOSITION("https://ref.gs1.org/cbv/Disp-", "urn:epcglobal:cbv:disp:", "cbv:Disp-"),
    TRANSACTION("https://ref.gs1.org/cbv/BTT-", "urn:epcglobal:cbv:btt:", "cbv:BTT-"),
    PARTY("https://ref.gs1.org/cbv/SDT-", "urn:epcglobal:cbv:sdt:", "cbv:SDT-"),
    REASON("https://ref.gs1.org/cbv/ER-", "urn:epcglobal:cbv:er:", "cbv:ER-"),
    COMPONENT("https://ref.gs1.org/cbv/Comp-", "urn:epcglobal:cbv:comp:", "cbv:Comp-"),
    MEASUREMENT("https://ref.gs1.org/voc/", "https://gs1.org/voc/", "gs1:");

    private final String web;
    private final String older;
    private final String compact;

    CbvVocabulary(String web, String older, String compact) {
        this.web = web;
        this.older = older;
        this.compact = compact;
    }

    /** The vocabulary of a field, by its name and that of the field around it. */
    static Optional<CbvVocabulary> of(String around, String field) {
        return switch (field.equals("type") ? around : field) {
            case "bizStep" -> Optional.of(BIZ_STEP);
            case "disposition", "set", "unset" -> Optional.of(DISPOSITION);
            case "bizTransactionList" -> Optional.of(TRANSACTION);
            case "sourceList", "destinationList" -> Optional.of(PARTY);
            case "reason" -> Optional.of(REASON);
            case "component" -> Optional.of(COMPONENT);
            case "sensorReport", "exception" -> Optional.of(MEASUREMENT);
            default -> Optional.empty();
        };
    }

    /** The bare word; a word of another vocabulary stays as it is. */
    public String bare(String word) {
        for (String prefix : List.of(web, older, compact)) {
            if (word.startsWith(prefix)) {
                return word.substring(prefix.length());
            }
        }
        return word;
    }

    String uri(String word) {
        String bare = bare(word);
        return bare.contains(":") ? bare : web + bare;
    }

    static String webForm(String value) {
        for (CbvVocabulary one : values()) {
            if (value.startsWith(one.older) || value.startsWith(one.compact)) {
                return one.uri(value);
            }
        }
        return value;
    }

    /** One spelling for all ways to write a word or an identifier. */
    public static String comparable(String value) {
        String plain = value;
        for (CbvVocabulary one : values()) {
            plain = one.bare(plain);
        }
        return Epc.canonical(plain);
    }
}
