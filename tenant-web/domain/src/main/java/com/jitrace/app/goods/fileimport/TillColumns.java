package com.jitrace.app.goods.fileimport;

import com.jitrace.app.table.Table;
import com.jitrace.app.text.Spelling;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The columns by which the export of a till tells sales from refunds; -1 for those that a file lacks.
 *
 * @param sales whether the file is one of sales, and not of returns
 */
record TillColumns(ImportFile file, boolean sales, int kind, int quantity, int amount) {
    private static final int NUMBER_CHARACTERS_MAX = 40;
    private static final Pattern KIND =
            Pattern.compile("(transaction|receipt|document)?type|(beleg|vorgangs)?(art|typ)|(交易|单据)?类型");
    private static final Pattern QUANTITY =
            Pattern.compile("(net)?(qty|quantity)|menge|anzahl|quantite|cantidad|quantita|(销售)?数量");
    private static final Pattern AMOUNT = Pattern.compile("amount|total|betrag|montant|importe|importo|(销售|实收)?金额");
    private static final Pattern REFUND =
            Pattern.compile("refund(ed)?|return(ed)?|void(ed)?|retoure?|ruckgabe|storno|devolucion|reso|(销售)?退[货款]");
    private static final Pattern SALE = Pattern.compile("sale|sold|verkauf|vente|venta|vendita|销售");

    /** Accountants write a negative number in brackets, or with the sign behind it. */
    private static final Pattern NEGATIVE = Pattern.compile("[^0-9]*[-(].*[1-9].*|.*[1-9].*-");

    private static final Pattern ZERO = Pattern.compile("0+([.,]0+)?");

    static TillColumns of(ImportFile file, String act) {
        boolean sales = act.equals("sell");
        return sales || act.equals("return")
                ? new TillColumns(
                        file, sales, column(file, KIND), column(file, QUANTITY), sales ? column(file, AMOUNT) : -1)
                : new TillColumns(file, false, -1, -1, -1);
    }

    private static int column(ImportFile file, Pattern names) {
        return IntStream.range(0, file.header().size())
                .filter(column -> !file.columns().containsValue(column)
                        && names.matcher(Spelling.fold(file.header().get(column)))
                                .matches())
                .findFirst()
                .orElse(-1);
    }

    List<Integer> columns() {
        return List.of(kind, quantity, amount);
    }

    /** Tells which rows are not what the file records. In a file of returns that has negative quantities, the positive ones are sales. */
    BiFunction<Integer, List<String>, Optional<RowFault>> check() {
        boolean signed = file.rows().stream().anyMatch(row -> isNegative(row, quantity));
        return (number, row) -> (sales ? refundIn(row) : saleIn(row, signed))
                .map(column -> new RowFault(
                        number,
                        file.header().get(column),
                        row.get(column),
                        sales ? RowFault.Kind.NO_SALE : RowFault.Kind.NO_RETURN,
                        ""));
    }

    private Optional<Integer> refundIn(List<String> row) {
        if (says(row, REFUND)) {
            return Optional.of(kind);
        } else if (isNegative(row, quantity)
                || ZERO.matcher(Table.cell(row, quantity)).matches()) {
            return Optional.of(quantity);
        }
        return isNegative(row, amount) ? Optional.of(amount) : Optional.empty();
    }

    private Optional<Integer> saleIn(List<String> row, boolean signed) {
        if (says(row, SALE)) {
            return Optional.of(kind);
        }
        boolean positive = !Table.cell(row, quantity).isEmpty() && !isNegative(row, quantity);
        return signed && positive && !says(row, REFUND) ? Optional.of(quantity) : Optional.empty();
    }

    private boolean says(List<String> row, Pattern words) {
        return words.matcher(Spelling.fold(Table.cell(row, kind))).matches();
    }

    private static boolean isNegative(List<String> row, int column) {
        String cell = Table.cell(row, column);
        return cell.length() <= NUMBER_CHARACTERS_MAX
                && NEGATIVE.matcher(Spelling.plain(cell)).matches();
    }
}
