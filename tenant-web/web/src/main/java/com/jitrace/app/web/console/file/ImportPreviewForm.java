package com.jitrace.app.web.console.file;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportCorrections;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.TextEncoding;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.console.file.ImportPreview.ChangeLine;
import com.jitrace.app.web.console.file.ImportPreview.Choice;
import com.jitrace.app.web.console.file.ImportPreview.ColumnLine;
import com.jitrace.app.web.console.file.ImportPreview.FaultLine;
import com.jitrace.app.web.console.file.ImportPreview.ValueLine;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A file's check in the reader's words, with the inputs that match columns and correct cells. */
public record ImportPreviewForm(ImportFileCheck check, Texts texts) {
    /** Most faults on a page; the next ones follow when these are corrected. */
    private static final int FAULTS_MAX = 100;

    private static final int SAMPLE_ROWS_MAX = 3;
    private static final int SAMPLE_CHARACTERS_MAX = 40;
    private static final int TYPED_CHARACTERS_MAX = 2_000;
    /** The value of a column's present meaning; each other one is a field's id, {@link #NOT_USED}, or an answer after {@link #ANSWER}. */
    private static final String UNCHANGED = "=";

    private static final String NOT_USED = "-";
    private static final String ANSWER = "!";
    private static final Pattern COLUMN_INPUT = Pattern.compile("column-([0-9]{1,4})");
    private static final Pattern CELL_INPUT = Pattern.compile("cell-([0-9]{1,7})-([0-9]{1,4})");

    /** The corrections among a request's parameters. Reading them needs no check of the file. */
    static ImportCorrections sent(Map<String, String> parameters) {
        Map<String, Integer> chosen = new HashMap<>();
        Set<Integer> leftOut = new HashSet<>();
        Map<Integer, ColumnChoices.Answer> answers = new HashMap<>();
        List<ImportCorrections.Cell> cells = new ArrayList<>();
        parameters.forEach((name, value) -> {
            Matcher column = COLUMN_INPUT.matcher(name);
            Matcher cell = CELL_INPUT.matcher(name);
            if (value.isBlank() || value.equals(UNCHANGED) || value.length() > TYPED_CHARACTERS_MAX) {
                return;
            }
            if (column.matches() && value.equals(NOT_USED)) {
                leftOut.add(Integer.valueOf(column.group(1)));
            } else if (column.matches() && value.equals(ANSWER + ColumnChoices.Answer.SKIP_ROWS)) {
                leftOut.add(Integer.valueOf(column.group(1)));
                answers.put(Integer.valueOf(column.group(1)), ColumnChoices.Answer.SKIP_ROWS);
            } else if (column.matches() && value.equals(ANSWER + ColumnChoices.Answer.ACCEPT)) {
                answers.put(Integer.valueOf(column.group(1)), ColumnChoices.Answer.ACCEPT);
            } else if (column.matches()) {
                chosen.put(value, Integer.valueOf(column.group(1)));
            } else if (cell.matches()) {
                cells.add(new ImportCorrections.Cell(
                        Integer.parseInt(cell.group(1)), Integer.parseInt(cell.group(2)), value));
            }
        });
        return new ImportCorrections(new ColumnChoices(chosen, leftOut, answers), cells);
    }

    /** The code page that was chosen among a request's parameters. */
    static Optional<Charset> sentCodePage(Map<String, String> parameters) {
        return TextEncoding.CODE_PAGES.stream()
                .filter(page -> page.name().equals(parameters.get("charset")))
                .findFirst();
    }

    static ImportPreview of(ImportResult.Preview preview, Texts texts) {
        ImportFileCheck check = preview.check();
        ImportPreviewForm form = new ImportPreviewForm(check, texts);
        return new ImportPreview(
                form.summary(),
                form.notes(),
                form.encodings(),
                form.columns(),
                form.faults(),
                check.shown().stream().map(form::change).toList(),
                check.rowCount(),
                check.rowsToRecord(),
                check.isGood(),
                TextEncoding.isUnsure(check.file().table()),
                preview.canLeaveOut() && !check.isGood() && check.faultOfFile().isEmpty());
    }

    private List<Choice> encodings() {
        return TextEncoding.codePageOf(check.file().table()).stream()
                .flatMap(present -> Stream.concat(
                        Stream.of(new Choice(UNCHANGED, encodingLabel(present))),
                        TextEncoding.CODE_PAGES.stream()
                                .map(Charset::name)
                                .filter(name -> !name.equals(present))
                                .map(name -> new Choice(name, encodingLabel(name)))))
                .toList();
    }

    private String encodingLabel(String name) {
        return texts.has("table.charset." + name) ? texts.say("table.charset." + name) : name;
    }

    private ChangeLine change(ImportFileCheck.ShownRow row) {
        return new ChangeLine(
                row.line(),
                words(row.change().subject()),
                texts.say("import.effect." + row.effect()),
                row.change().values().stream()
                        .map(value -> new ValueLine(label(value.field()), words(value.after()), words(value.before())))
                        .toList());
    }

    private String summary() {
        List<String> counts = new ArrayList<>(List.of(texts.say("import.rows", check.rowCount())));
        Stream.of(RowEffect.values())
                .filter(effect -> check.count(effect) > 0)
                .forEach(effect -> counts.add(
                        texts.say("import.count", texts.say("import.effect." + effect), check.count(effect))));
        if (!check.isGood()) {
            counts.add(texts.say("import.faults", check.faults().size()));
        }
        return String.join(" ", counts);
    }

    public List<String> notes() {
        return check.notes().stream().map(note -> note.in(texts)).toList();
    }

    /** Returns the columns that have a header or values. */
    public List<ColumnLine> columns() {
        ImportTable table = check.file().table();
        return IntStream.range(0, table.header().size())
                .filter(column -> !table.header().get(column).isEmpty() || table.hasValues(column))
                .mapToObj(column -> new ColumnLine(
                        column,
                        table.name(column),
                        table.cells(column)
                                .filter(cell -> !cell.isEmpty())
                                .limit(SAMPLE_ROWS_MAX)
                                .map(cell -> check.file().shown(column, cell))
                                .map(cell -> cell.length() > SAMPLE_CHARACTERS_MAX
                                        ? cell.substring(0, SAMPLE_CHARACTERS_MAX) + "…"
                                        : cell)
                                .collect(Collectors.joining(" · ")),
                        meanings(column)))
                .toList();
    }

    private List<Choice> meanings(int column) {
        MappedTable file = check.file();
        String present = file.fieldOf(column);
        boolean unclear = check.isUnclear(column);
        boolean marks = check.marksRows(column);
        String meaning = marks ? texts.say("table.marks-rows") : label(present);
        List<Choice> meanings =
                new ArrayList<>(List.of(new Choice(UNCHANGED, unclear ? texts.say("table.field.unknown") : meaning)));
        check.offer(column)
                .ifPresent(answer -> meanings.add(new Choice(ANSWER + answer, texts.say("table.answer." + answer))));
        if (marks || check.offer(column).equals(Optional.of(ColumnChoices.Answer.SKIP_ROWS))) {
            meanings.add(new Choice(NOT_USED, texts.say("table.record-marked")));
        } else if (unclear || !present.isEmpty()) {
            meanings.add(new Choice(NOT_USED, label("")));
        }
        file.fields().stream()
                .filter(field -> !field.id().equals(present) && !check.isUnclear(file.column(field.id())))
                .forEach(field -> meanings.add(new Choice(field.id(), words(field.label()))));
        return meanings;
    }

    public List<FaultLine> faults() {
        return check.faults().stream()
                .map(this::line)
                .distinct()
                .limit(FAULTS_MAX)
                .toList();
    }

    private FaultLine line(FieldFault fault) {
        int column = check.file().columnOf(fault);
        String name = column < 0 ? "" : ImportTable.cell(check.file().table().header(), column);
        String advice = fault.withoutParameters(texts);
        // a column that is unknown or missing is named once
        if (check.isUnclear(column) || (column < 0 && fault.code().endsWith("MISSING"))) {
            return new FaultLine(0, column < 0 ? label(fault.field()) : name, "", advice, "", "", "");
        }
        // a pack that asks for a permit's number must not get it typed over the code
        if (fault.code().equals("PACK_RULE")) {
            return new FaultLine(
                    fault.line(), name, fault.value(), advice + " " + texts.say("import.pack-values"), "", "", "");
        }
        return new FaultLine(
                fault.line(),
                column < 0 && fault.field().contains(".") ? label(fault.field()) : name,
                fault.value(),
                advice,
                fault.line() > 0 && column >= 0 ? "cell-" + fault.line() + "-" + column : "",
                Code.read(fault.suggestion()).map(Code::value).orElse(""),
                Stream.of(fault.suggestion().split(" ", -1))
                        .filter(Regions::known)
                        .map(code -> code + " · " + Regions.name(code, texts.language()))
                        .collect(Collectors.joining("; ")));
    }

    private String label(String field) {
        String key = "table.field." + (field.isEmpty() ? "none" : field);
        return check.file().fields().stream()
                .filter(one -> one.id().equals(field))
                .findFirst()
                .map(one -> words(one.label()))
                .orElseGet(() -> texts.has(key) ? texts.say(key) : field);
    }

    private String words(BilingualText words) {
        return words.in(texts.language());
    }
}
