package com.jitrace.app.supply.registration;

import com.jitrace.app.supply.specification.Characteristic;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.table.ColumnHeader;
import com.jitrace.app.table.CsvLine;
import com.jitrace.app.table.FieldFile.FieldRow;
import com.jitrace.app.table.FileField;
import com.jitrace.app.table.ValueKind;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.Texts;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The columns of a supplier's own sheet. Any others are left out. */
public final class SheetColumns {
    static final String SERIAL = "serial";
    static final String LOT = "lot";
    static final String HEAT = "heat";
    static final String CERTIFICATE = "certificate";
    static final String QUANTITY = "quantity";

    /** Brackets also hold remarks, such as "(actual)", so only the usual length of a unit counts as one. */
    private static final Pattern WITH_UNIT =
            Pattern.compile("(.*?\\S)\\s*(?:\\[([^\\[\\]]+)]|[(（]([^(（]{1,8})[)）]|/(\\S{1,8}))");

    private static final Pattern REMARK =
            Pattern.compile("(?i)ist|act(ual)?\\.?|measured|gemessen|\\p{IsHan}*实\\p{IsHan}*");

    private SheetColumns() {}

    static List<FileField> fields(SheetTarget target) {
        Map<String, FileField> fields = new LinkedHashMap<>();
        for (Characteristic one : target.specification().characteristics()) {
            FileField field = FileField.of(
                    id(one),
                    BilingualText.by(language -> title(one)),
                    List.of(FileField.spelled(one.name())
                            .or(header -> FileField.spelled(one.name()).test(withoutUnit(header)))));
            fields.put(field.id(), one.required() ? field.required() : field);
        }
        Stream.of(
                        target.allotment().hasMarks()
                                ? FileField.of(SERIAL, ColumnHeader.SERIAL, ColumnHeader.OTHER_CODE, ColumnHeader.CODE)
                                        .holding(ValueKind.NEW_IDENTIFIER)
                                        .required()
                                : FileField.of(SERIAL, ColumnHeader.SERIAL, ColumnHeader.OTHER_CODE)
                                        .holding(ValueKind.REFERENCE),
                        FileField.of(LOT, ColumnHeader.LOT),
                        FileField.of(HEAT, ColumnHeader.HEAT),
                        FileField.of(CERTIFICATE, ColumnHeader.CERTIFICATE, ColumnHeader.FILE),
                        FileField.of(QUANTITY, ColumnHeader.QUANTITY, ColumnHeader.MOVED_QUANTITY))
                .forEach(field -> fields.putIfAbsent(field.id(), field));
        return List.copyOf(fields.values());
    }

    /** A column without a unit in its header has that of the specification. */
    static RecordCheck.Cell cell(FieldRow row, Characteristic characteristic) {
        String header = row.file().header(id(characteristic));
        Matcher parts = WITH_UNIT.matcher(header);
        String unit =
                characteristic.unit().isEmpty() || header.equalsIgnoreCase(characteristic.name()) || !parts.matches()
                        ? characteristic.unit()
                        : Stream.of(parts.group(2), parts.group(3), parts.group(4))
                                .filter(Objects::nonNull)
                                .map(SpellingNormaliser::plain)
                                .filter(REMARK.asMatchPredicate().negate())
                                .findFirst()
                                .orElse(characteristic.unit());
        return new RecordCheck.Cell(row.text(id(characteristic)), unit);
    }

    /** An empty sheet as CSV, with a column for each characteristic. A supplier that draws codes has a column for them. */
    public static byte[] template(Specification specification, boolean withCodes, Texts texts) {
        List<String> header = Stream.concat(
                        Stream.of("code", SERIAL, LOT, CERTIFICATE)
                                .skip(withCodes ? 0 : 1)
                                .map(id -> texts.language().equals(Language.ENGLISH)
                                        ? id
                                        : texts.say("table.field." + id)),
                        specification.characteristics().stream().map(SheetColumns::id))
                .toList();
        // Excel takes a file without this mark for one in the system's code page
        return ("\ufeff" + CsvLine.of(header)).getBytes(StandardCharsets.UTF_8);
    }

    private static String id(Characteristic one) {
        return RecordFile.withUnit(one.name(), one.unit());
    }

    private static String title(Characteristic one) {
        return RecordFile.withUnit(one.name(), Characteristic.asDrawn(one.unit()));
    }

    private static String withoutUnit(String header) {
        Matcher parts = WITH_UNIT.matcher(header);
        return parts.matches() ? parts.group(1) : header;
    }
}
