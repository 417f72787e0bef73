package com.jitrace.app.goods.media.kind;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
import org.jspecify.annotations.Nullable;

/** Finds what a viewer could run in an object of a PDF: actions (ISO 32000-2 §12.6.4), rich media, and attached files that are not plain data. */
final class PdfActiveContent {
    private static final Set<String> ACTIONS = Set.of("JavaScript", "Launch", "SubmitForm", "ImportData");

    /** A viewer opens an attached file with the program for its name. Acrobat Distiller attaches its job options. */
    private static final Pattern DATA_FILE = Pattern.compile(
            "[^\\p{Cntrl}]*\\.(xml|xsd|json|jsonld|csv|tsv|txt|xlsx|docx|od[gpst]|png|jpe?g|joboptions)",
            Pattern.CASE_INSENSITIVE);

    private PdfActiveContent() {}

    /** Searches the object and those inside it, but not those to which it refers. */
    static boolean isIn(@Nullable COSBase object) {
        if (object instanceof COSDictionary dictionary) {
            return isActive(dictionary) || dictionary.getValues().stream().anyMatch(PdfActiveContent::isIn);
        }
        return object instanceof COSArray array && array.toList().stream().anyMatch(PdfActiveContent::isIn);
    }

    private static boolean isActive(COSDictionary dictionary) {
        COSBase script = dictionary.getDictionaryObject(COSName.JS);
        return script instanceof COSString
                || script instanceof COSStream
                || ACTIONS.contains(dictionary.getNameAsString(COSName.S, ""))
                || dictionary.getNameAsString(COSName.SUBTYPE, "").equals("RichMedia")
                || (hasAttachedFile(dictionary) && !namesDataFile(dictionary));
    }

    private static boolean hasAttachedFile(COSDictionary dictionary) {
        return dictionary.getDictionaryObject(COSName.EF) instanceof COSDictionary files
                && files.keySet().stream().anyMatch(key -> files.getDictionaryObject(key) instanceof COSStream);
    }

    /** A file specification (§7.11.3) can have another name for each system. */
    private static boolean namesDataFile(COSDictionary specification) {
        List<String> names = Stream.of(COSName.UF, COSName.F, COSName.DOS, COSName.MAC, COSName.UNIX)
                .flatMap(key -> Stream.ofNullable(specification.getString(key)))
                .toList();
        return !names.isEmpty() && names.stream().allMatch(DATA_FILE.asMatchPredicate());
    }
}
