package com.jitrace.app.goods.fileimport;

import com.jitrace.app.geo.TypedPlace;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.fileimport.ImportFile.Field;
import com.jitrace.app.goods.lot.LotDays;
import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.goods.movement.EventTime;
import com.jitrace.app.goods.movement.step.Action;
import com.jitrace.app.goods.movement.step.LabelledRelease;
import com.jitrace.app.goods.movement.step.Step;
import com.jitrace.app.goods.movement.step.TableAct;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.SelectedItems;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.table.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Checks every row of a file and names each faulty cell; writes nothing. */
final class ImportCheck {
    static final int CITY_CHARACTERS_MAX = 80;
    private static final int SUGGESTED_CODES_MAX = 200;
    private static final int SUGGESTED_PLACES_MAX = 100;

    /** Acts that can name a case or pallet instead of an item. */
    private static final Set<String> OF_UNITS = Set.of("ship", "receive", "sell", "pack", "step");

    record Result(List<Step> good, List<RowFault> faults) {}

    /** The partners that can get goods. */
    interface PartnerTable {
        /** Empty when none or several have the name. */
        Optional<String> party(Selection.Found goods, String name);
    }

    /** The issued codes, and suggestions for mistyped ones. */
    interface CodeTable {
        Map<Code, IssuedItem> locate(List<Code> codes);

        /** Issued codes that differ from the typed text by one typing error. */
        List<Code> nearest(String mistyped);
    }

    private final ImportFile file;
    private final String act;
    private final long now;
    private final CodeTable codes;
    private final PartnerTable partners;
    private final int timeOfDayColumn;
    private final Map<TypedPlace, Optional<String>> regions = new HashMap<>();
    private final Map<TypedPlace, String> suggestedPlaces = new HashMap<>();
    private final Map<String, Integer> firstRow = new HashMap<>();
    private final List<RowFault> faults = new ArrayList<>();
    private int suggestedCodes;

    ImportCheck(ImportFile file, String act, long now, CodeTable codes, PartnerTable partners) {
        this.file = file;
        this.act = act;
        this.now = now;
        this.codes = codes;
        this.partners = partners;
        this.timeOfDayColumn = file.timeOfDayColumn();
    }

    Result check(ValueColumns values) {
        List<Optional<Code>> typed = file.rows().stream()
                .map(row -> file.value(row, Field.CODE))
                .map(text -> isUnit(text) ? Optional.<Code>empty() : LabelText.code(text))
                .toList();
        Map<Code, IssuedItem> located =
                codes.locate(typed.stream().flatMap(Optional::stream).toList());
        List<Step> good = new ArrayList<>();
        BiFunction<Integer, List<String>, Optional<RowFault>> otherAct =
                TillColumns.of(file, act).check();
        for (int i = 0; i < file.rows().size(); i++) {
            int before = faults.size();
            List<String> row = file.rows().get(i);
            Optional<RowFault> misplaced = otherAct.apply(i + 1, row);
            if (misplaced.isPresent()) {
                faults.add(misplaced.get());
                continue;
            }
            Optional<Selection.Found> named =
                    cells(i + 1, row) ? named(i + 1, row, typed.get(i), located) : Optional.empty();
            Optional<PlaceInput> where = where(i + 1, row);
            Optional<Long> at = at(i + 1, row);
            Action action = action(i + 1, row, named);
            if (faults.size() == before && named.isPresent() && at.isPresent()) {
                good.add(new Step(i + 1, action, named.get(), where, at, values.in(row)));
            }
        }
        return new Result(Step.innermostFirst(good), faults);
    }

    private Action action(int number, List<String> row, Optional<Selection.Found> named) {
        return switch (TableAct.read(act).orElseThrow()) {
            case SHIP -> new Action.Ship(to(number, row, named), file.advice(row));
            case RECEIVE -> new Action.Receive();
            case SELL -> new Action.Sell();
            case RETURN -> new Action.Return();
            case RELEASE -> release(number, row);
            case PACK -> Action.Pack.into(into(number, row));
            case STEP -> new Action.PackStep(file.value(row, Field.STEP).toLowerCase(Locale.ROOT));
        };
    }

    private Action release(int number, List<String> row) {
        String scan = file.value(row, Field.CODE);
        return LabelledRelease.of(
                Action.Release.of(lot(number, row), LotDays.NONE),
                LabelText.of(scan),
                why -> faults.add(new RowFault(
                        number, file.column(Field.CODE), scan, RowFault.Kind.REFUSED, "", Optional.of(why))));
    }

    private boolean cells(int number, List<String> row) {
        if (row.size() != file.header().size()) {
            fault(number, "", String.join(",", row), RowFault.Kind.CELLS, String.join(",", file.header()));
            return false;
        }
        return true;
    }

    private boolean isUnit(String text) {
        return OF_UNITS.contains(act) && SelectedItems.isUnit(text);
    }

    private Optional<Selection.Found> named(
            int number, List<String> row, Optional<Code> code, Map<Code, IssuedItem> located) {
        String typed = file.value(row, Field.CODE);
        if (!isUnit(typed)) {
            return item(number, row, code, located).map(Selection.Found::of);
        }
        String unit = Sscc.read(typed).map(Sscc::value).orElse(typed);
        return isFirst(number, typed, unit) ? Optional.of(Selection.Found.ofUnit(unit)) : Optional.empty();
    }

    private boolean isFirst(int number, String typed, String named) {
        Integer earlier = firstRow.putIfAbsent(named, number);
        if (earlier != null) {
            fault(number, file.column(Field.CODE), typed, RowFault.Kind.CODE_TWICE, String.valueOf(earlier));
        }
        return earlier == null;
    }

    private Optional<IssuedItem> item(
            int number, List<String> row, Optional<Code> code, Map<Code, IssuedItem> located) {
        String typed = file.value(row, Field.CODE);
        String column = file.column(Field.CODE);
        if (typed.isEmpty()) {
            return no(number, column, typed, RowFault.Kind.CODE_MISSING, "");
        } else if (code.isEmpty() && LabelText.hasSeveral(typed)) {
            faults.add(new RowFault(
                    number,
                    column,
                    typed,
                    RowFault.Kind.REFUSED,
                    "",
                    Optional.of(new Refusal("", "capture.several-labels"))));
            return Optional.empty();
        } else if (code.isEmpty()) {
            return no(number, column, typed, RowFault.Kind.CODE_MISTYPED, nearestCode(typed));
        }
        if (!isFirst(number, typed, code.get().value())) {
            return Optional.empty();
        }
        IssuedItem found = located.get(code.get());
        return found == null ? no(number, column, typed, RowFault.Kind.CODE_UNKNOWN, "") : Optional.of(found);
    }

    private String nearestCode(String typed) {
        if (++suggestedCodes > SUGGESTED_CODES_MAX) {
            return "";
        }
        List<Code> near = codes.nearest(typed);
        return near.size() == 1 ? near.get(0).value() : "";
    }

    private Optional<PlaceInput> where(int number, List<String> row) {
        String region = file.value(row, Field.REGION);
        String city = file.value(row, Field.CITY);
        if (city.length() > CITY_CHARACTERS_MAX) {
            fault(
                    number,
                    file.column(Field.CITY),
                    city,
                    RowFault.Kind.CITY_TOO_LONG,
                    city.substring(0, CITY_CHARACTERS_MAX));
        }
        TypedPlace place = new TypedPlace(region, city);
        Optional<String> certain = regions.computeIfAbsent(place, TypedPlace::certain);
        if (certain.isEmpty()
                && (!region.isEmpty()
                        || (act.equals("sell") && row.size() == file.header().size()))) {
            fault(
                    number,
                    file.column(Field.REGION),
                    region,
                    region.isEmpty() ? RowFault.Kind.REGION_MISSING : RowFault.Kind.REGION_UNKNOWN,
                    candidates(place));
        }
        return certain.flatMap(code -> PlaceInput.read(code, city));
    }

    private String candidates(TypedPlace place) {
        return suggestedPlaces.size() < SUGGESTED_PLACES_MAX
                ? suggestedPlaces.computeIfAbsent(place, one -> String.join(" ", one.candidates()))
                : suggestedPlaces.getOrDefault(place, "");
    }

    private Optional<Long> at(int number, List<String> row) {
        String day = file.value(row, Field.AT);
        String typed = day.contains(":") ? day : (day + " " + Table.cell(row, timeOfDayColumn)).strip();
        if (typed.isEmpty()) {
            return Optional.of(now);
        }
        List<Long> meanings = EventTime.meanings(typed, file.zone(), now);
        // no suggestion: a program that took it would record another day
        return meanings.stream()
                .filter(time -> EventTime.isRecent(time, now))
                .findFirst()
                .or(() -> no(
                        number,
                        file.column(Field.AT),
                        typed,
                        meanings.isEmpty() ? RowFault.Kind.TIME_FORM : RowFault.Kind.TIME_WINDOW,
                        ""));
    }

    private String to(int number, List<String> row, Optional<Selection.Found> named) {
        String to = file.value(row, Field.TO);
        if (named.isEmpty()) {
            return "";
        }
        return to.matches("[0-9a-f]{32}")
                ? to
                : partners.party(named.get(), to)
                        .or(() -> no(number, file.column(Field.TO), to, RowFault.Kind.ADDRESSEE, ""))
                        .orElse("");
    }

    private String lot(int number, List<String> row) {
        String lot = file.value(row, Field.LOT);
        if (!lot.isEmpty() && (!Lots.isLabel(lot) || Table.isError(lot))) {
            fault(number, file.column(Field.LOT), lot, RowFault.Kind.LOT, "");
        }
        return lot;
    }

    private String into(int number, List<String> row) {
        String into = file.value(row, Field.INTO);
        if (row.size() == file.header().size() && !SelectedItems.isUnit(into)) {
            fault(number, file.column(Field.INTO), into, RowFault.Kind.INTO, "");
        }
        return Sscc.read(into).map(Sscc::value).orElse(into);
    }

    private <T> Optional<T> no(int number, String column, String value, RowFault.Kind kind, String suggestion) {
        fault(number, column, value, kind, suggestion);
        return Optional.empty();
    }

    private void fault(int number, String column, String value, RowFault.Kind kind, String suggestion) {
        faults.add(new RowFault(number, column, value, kind, suggestion));
    }
}
