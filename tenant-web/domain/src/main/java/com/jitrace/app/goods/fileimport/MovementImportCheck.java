package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.step.ImportableMovementKind;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectedItems;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.StatusColumnValue;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.TestResultParser;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the rows of a file of movements into steps, and reports each faulty cell. A step's row is its line. */
final class MovementImportCheck {
    private static final int SUGGESTED_CODES_MAX = 200;
    /** The other acts can name a case or pallet instead of an item. */
    private static final Set<ImportableMovementKind> OF_ITEMS =
            Set.of(ImportableMovementKind.RELEASE, ImportableMovementKind.RETURN);

    private static final Pattern PARTY = Pattern.compile("[0-9a-f]{32}");

    /** The partners that can get goods. */
    interface PartnerTable {
        /** Empty when none or several have the name or GLN. */
        Optional<PartyId> party(GoodsSelection.Found goods, String name);
    }

    /** The issued codes, and suggestions for mistyped ones. */
    interface CodeTable {
        /** Adopted serials as codes, and the SGTINs of cases as ids. */
        Map<String, String> translate(List<String> texts);

        /** Those of these texts that fit several adopted serials. */
        Set<String> ambiguous(List<String> texts);

        Map<Code, IssuedItem> locate(List<Code> codes);

        /** Issued codes that differ from the typed text by one typing error. */
        List<Code> nearest(String mistyped);

        /** Whether a text begins like the codes of an issued batch. */
        boolean hasBatch(String text);
    }

    private final ImportFileCheck check;
    private final ImportableMovementKind act;
    private final String header;
    private final CodeTable codes;
    private final PartnerTable partners;
    private final PlaceAndTimeReader placeAndTime;
    private final ReleaseColumns releases;
    private final TillExportColumns till;
    private final Optional<Integer> dealerColumn;
    private final Map<String, Integer> firstLines = new HashMap<>();
    private final Map<String, String> plain = new HashMap<>();
    private final Map<String, String> inOtherCase = new HashMap<>();
    private final Set<String> ambiguous = new HashSet<>();
    private int suggestedCodes;

    MovementImportCheck(ImportFileCheck check, long now, CodeTable codes, PartnerTable partners) {
        this.check = check;
        this.act = MovementImporter.act(check.options());
        this.header = String.join(",", check.file().table().header());
        this.codes = codes;
        this.partners = partners;
        this.placeAndTime = new PlaceAndTimeReader(check, now);
        this.releases = new ReleaseColumns(check);
        this.till = TillExportColumns.of(check.file(), act);
        this.dealerColumn = check.file()
                .undecided(ColumnHeaderDictionary.DEALER_NAME.or(ColumnHeaderDictionary.DISTRIBUTOR))
                .filter(column ->
                        ColumnHeaderDictionary.CUSTOMER.test(check.file().header(MovementColumns.TO)))
                .findFirst();
    }

    List<MovementStep> steps() {
        List<FieldRow> rows = check.file().rows().filter(this::isMeant).toList();
        List<ScannedLabelText> labels = rows.stream()
                .map(row -> ScannedLabelText.of(row.text(MovementColumns.CODE)))
                .toList();
        Map<Code, IssuedItem> located = new HashMap<>(codes.locate(labels.stream()
                .flatMap(label -> Code.read(label.serial()).stream())
                .toList()));
        List<FieldRow> others = IntStream.range(0, rows.size())
                .filter(at -> Code.read(labels.get(at).serial())
                        .filter(located::containsKey)
                        .isEmpty())
                .mapToObj(rows::get)
                .toList();
        List<String> unread =
                others.stream().map(row -> row.text(MovementColumns.CODE)).toList();
        plain.putAll(codes.translate(Stream.concat(
                        rows.stream().map(row -> row.text(MovementColumns.CODE)),
                        others.stream().flatMap(row -> withGtin(row).stream()))
                .toList()));
        inOtherCase.putAll(inOtherCase(unread));
        ambiguous.addAll(codes.ambiguous(
                unread.stream().filter(text -> !plain.containsKey(text)).toList()));
        located.putAll(codes.locate(plain.values().stream()
                .flatMap(text -> Code.read(text).stream())
                .toList()));
        List<MovementStep> steps = new ArrayList<>();
        for (int at = 0; at < rows.size(); at++) {
            check.progress(at);
            FieldRow row = rows.get(at);
            Optional<GoodsSelection.Found> goods = goods(row, labels.get(at), located);
            Optional<PlaceInput> where = placeAndTime.where(row, act.act() == AuthorisableAct.SELL);
            Optional<Long> time = placeAndTime.at(row);
            MovementAction action = action(row, labels.get(at), goods);
            if (!check.hasFault(row.line())) {
                steps.add(new MovementStep(
                        row.line(), action, goods.orElseThrow(), where, time, PackValueColumns.in(row)));
            }
        }
        return steps;
    }

    /** Products can have the same serial, and the row's GTIN then says which is meant. */
    private static Optional<String> withGtin(FieldRow row) {
        return Gtin.read(row.text(RowGtinAndLotValidator.GTIN.id()))
                .map(gtin -> "(01)" + gtin + "(21)" + row.text(MovementColumns.CODE));
    }

    /** For some unknown texts, the adopted serial that differs only in its capitals. It is not taken, because it may be another item's. */
    private Map<String, String> inOtherCase(List<String> unread) {
        Map<String, String> typedByVariant = new HashMap<>();
        unread.stream()
                .filter(text -> !plain.containsKey(text) && !SelectedItems.isUnit(text))
                .limit(SUGGESTED_CODES_MAX)
                .forEach(text -> Stream.of(text.toUpperCase(Locale.ROOT), text.toLowerCase(Locale.ROOT))
                        .forEach(variant -> typedByVariant.put(variant, text)));
        Map<String, String> found = new HashMap<>();
        codes.translate(List.copyOf(typedByVariant.keySet()))
                .keySet()
                .forEach(serial -> found.put(typedByVariant.get(serial), serial));
        return found;
    }

    private boolean isMeant(FieldRow row) {
        Optional<FieldFault> fault = row.isWhole()
                ? till.fault(row)
                        .or(() -> ofStatus(row, MovementColumns.CANCELLED, StatusColumnValue::ofFlag))
                        .or(() -> ofStatus(row, MovementColumns.STATUS, StatusColumnValue::of))
                : Optional.of(FieldFault.ofCellCount(row.line())
                        .withValue(String.join(",", row.cells()))
                        .withSuggestion(header));
        fault.ifPresent(check::fault);
        return !check.hasFault(row.line());
    }

    /** For a return, "damaged" or "cancelled" is its reason. */
    private Optional<FieldFault> ofStatus(FieldRow row, String field, Function<String, StatusColumnValue> statuses) {
        String typed = row.text(field);
        if (field.equals(MovementColumns.STATUS) && isFailedTest(row)) {
            return Optional.empty();
        }
        StatusColumnValue status = typed.isEmpty() ? StatusColumnValue.GOOD : statuses.apply(typed);
        if (status == StatusColumnValue.BAD
                && act != ImportableMovementKind.RETURN
                && act != ImportableMovementKind.PARTNER_RETURN) {
            return Optional.of(MovementImportFaultCode.STATUS.in(row, field));
        }
        if (status != StatusColumnValue.GOOD && !check.hasFault(row.line())) {
            check.note(LocalisableMessage.of("table.status-taken", typed));
        }
        return Optional.empty();
    }

    /** A test that failed did happen, and leaving it out would let an earlier pass count. */
    private boolean isFailedTest(FieldRow row) {
        return act == ImportableMovementKind.STEP
                && TestResultParser.read(row.text(MovementColumns.STATUS)).equals(Optional.of(false));
    }

    private Optional<GoodsSelection.Found> goods(FieldRow row, ScannedLabelText label, Map<Code, IssuedItem> located) {
        String typed = row.text(MovementColumns.CODE);
        if (!OF_ITEMS.contains(act) && SelectedItems.isUnit(plain.getOrDefault(typed, typed))) {
            return Optional.of(unit(typed)).filter(unit -> isFirst(row, unit)).map(GoodsSelection.Found::ofUnit);
        }
        Optional<String> byGtin =
                plain.isEmpty() ? Optional.empty() : withGtin(row).map(plain::get);
        Optional<Code> code = Code.read(byGtin.orElse(plain.getOrDefault(typed, label.serial())));
        if (byGtin.isEmpty() && ambiguous.contains(typed)) {
            check.fault(row.fault(MovementColumns.CODE, "capture.ambiguous").withCode("CODE_AMBIGUOUS"));
        } else if (code.isEmpty() && inOtherCase.containsKey(typed)) {
            check.fault(MovementImportFaultCode.inOtherCase(row, inOtherCase.get(typed)));
        } else if (code.isEmpty()) {
            check.fault(
                    typed.isEmpty()
                            ? MovementImportFaultCode.CODE_MISSING.in(row, MovementColumns.CODE)
                            : MovementImportFaultCode.mistyped(
                                    row,
                                    nearestCode(typed),
                                    suggestedCodes <= SUGGESTED_CODES_MAX && codes.hasBatch(label.serial())));
        } else if (isFirst(row, code.get().value()) && !located.containsKey(code.get())) {
            check.fault(MovementImportFaultCode.CODE_UNKNOWN.in(row, MovementColumns.CODE));
        }
        Optional<IssuedItem> item = code.map(located::get);
        item.filter(any -> byGtin.isEmpty())
                .flatMap(one -> RowGtinAndLotValidator.otherGtin(row, one))
                .ifPresent(check::fault);
        return item.map(GoodsSelection.Found::of);
    }

    private static String unit(String typed) {
        return UnitLabelRepository.numberIn(typed).orElse(typed);
    }

    /** An item can have several steps in a file, such as a test and its repetition. */
    private boolean isFirst(FieldRow row, String named) {
        if (act == ImportableMovementKind.STEP) {
            return true;
        }
        Integer earlier = firstLines.putIfAbsent(named, row.line());
        if (earlier != null) {
            check.fault(MovementImportFaultCode.CODE_TWICE
                    .in(row, MovementColumns.CODE, earlier)
                    .withSuggestion(String.valueOf(check.file().table().row(earlier))));
        }
        return earlier == null;
    }

    private String nearestCode(String typed) {
        List<Code> near = ++suggestedCodes > SUGGESTED_CODES_MAX ? List.of() : codes.nearest(typed);
        return near.size() == 1 ? near.getFirst().value() : "";
    }

    private MovementAction action(FieldRow row, ScannedLabelText label, Optional<GoodsSelection.Found> goods) {
        return switch (act) {
            case RELEASE ->
                releases.read(
                        row, label, fault -> check.fault(fault.withCode(MovementImportFaultCode.codeOf(fault.code()))));
            case PACK -> MovementAction.Pack.into(into(row));
            case SHIP, PARTNER_TRANSFER ->
                new MovementAction.Ship(
                        goods.flatMap(found -> to(row, found)).orElse(PartyId.NONE),
                        DespatchAdvice.of(number(row, MovementColumns.ORDER), number(row, MovementColumns.DESPATCH)),
                        act.isForPartner());
            case RECEIVE, PARTNER_RETURN -> new MovementAction.Receive(act.isForPartner());
            case SELL, PARTNER_SALE -> new MovementAction.Sell(act.isForPartner());
            case RETURN -> new MovementAction.Return();
            case STEP ->
                new MovementAction.PackStep(row.text(MovementColumns.STEP).toLowerCase(Locale.ROOT), isFailedTest(row));
        };
    }

    private Optional<PartyId> to(FieldRow row, GoodsSelection.Found goods) {
        Optional<PartyId> party = Optional.of(row.text(MovementColumns.TO))
                .filter(PARTY.asMatchPredicate())
                .map(PartyId::new)
                .or(() -> partners.party(goods, row.text(MovementColumns.TO)))
                .or(() -> dealer(row, goods));
        if (party.isEmpty()) {
            check.fault(MovementImportFaultCode.addressee(row));
        }
        return party;
    }

    /** An ERP's customer can be the dealer's customer. */
    private Optional<PartyId> dealer(FieldRow row, GoodsSelection.Found goods) {
        Optional<PartyId> party =
                dealerColumn.flatMap(column -> partners.party(goods, ImportTable.cell(row.cells(), column)));
        if (party.isPresent()) {
            check.noteOnce(LocalisableMessage.of(
                    "table.dealer-taken",
                    check.file().header(MovementColumns.TO),
                    check.file().table().name(dealerColumn.orElseThrow())));
        }
        return party;
    }

    /** A shortened number would join different despatches. */
    private String number(FieldRow row, String field) {
        String cell = row.text(field);
        if (cell.length() <= DespatchAdvice.NUMBER_CHARACTERS_MAX
                && !ImportTable.isError(cell)
                && !ImportTable.isShortened(cell)) {
            return cell;
        }
        check.noteOnce(LocalisableMessage.of("despatch.number-left-out", row.line()));
        return "";
    }

    private String into(FieldRow row) {
        if (!SelectedItems.isUnit(row.text(MovementColumns.INTO))
                && !UnitNumber.isOwn(row.text(MovementColumns.INTO))) {
            check.fault(MovementImportFaultCode.INTO.in(row, MovementColumns.INTO));
        }
        return unit(row.text(MovementColumns.INTO));
    }
}
