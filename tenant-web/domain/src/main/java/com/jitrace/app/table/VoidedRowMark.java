package com.jitrace.app.table;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.Set;
import java.util.regex.Pattern;

/** A way in which a cell says that its row does not count. The words are {@linkplain SpellingNormaliser#fold folded}, in five languages. */
public enum VoidedRowMark {
    VOIDED(
            "void(ed)?|deleted|reversed|(已|本单|此单|单据)?(作废|删除|红冲|冲销|冲红)|geloscht|ungultig|supprimee?|eliminad[oa]",
            "(作废|红冲)(?![料品弃水])"),
    CANCELLED(
            "cancell?ed|(已|订单)?取消|已撤销|storniert|storno|annulliert|annulee?|(anulad|cancelad)[oa]",
            "取消订单|订单已取消|^(order )?cancell?ed\\b"),
    /** Of a product, a site or a partner. */
    WITHDRAWN("inactive|disabled|discontinued|已?(停用|禁用|注销|停业|停产)|inaktiv|gesperrt|inactif|inactiv[oa]"),
    REJECTED("rejected|scrap(ped)?|不合格|已?(剔除|报废)|ausschuss|rejetee?|rebut|rechazad[oa]"),
    RETURNED(
            "(sales|customer)?(refund(ed)?|return(ed)?)|credit(note|memo)|(销售|已|客户)?退[货款回](单|入库)?|红字|retoure?|ruckgabe|gutschrift"
                    + "|(retourne|rembourse)e?|devolucion|devuelt[oa]|reso",
            "退货单$"),
    USED(
            "used|uses|usage|redeemed|redemptions?|spent|已?(使用|核销|兑换)|已用|已领取|eingelost|verwendet|utilisee?|(usad|canjead)[oa]"),
    EXPIRED("expired|已?(过期|失效)|abgelaufen|expiree?|(caducad|vencid)[oa]"),
    /** The last day of its validity has passed. */
    OVERDUE,
    /** Its quantity is not above zero, or its amount is negative. */
    NEGATIVE,
    /** It names one thing, and has a larger quantity. */
    MANY,
    /** A column of statuses has a word that is not known to be good. */
    UNKNOWN_STATUS;

    /** For rows about goods that are made or moved. */
    public static final Set<VoidedRowMark> OF_GOODS =
            Set.of(VOIDED, CANCELLED, REJECTED, RETURNED, EXPIRED, NEGATIVE, UNKNOWN_STATUS);

    /** For rows that describe something, whatever became of its goods. */
    public static final Set<VoidedRowMark> OF_DESCRIPTIONS = Set.of(VOIDED, CANCELLED, WITHDRAWN, UNKNOWN_STATUS);

    private static final String NO_WORD = "(?!)";

    /** Words before a phrase that deny it, or make it a condition as in "void when expired". */
    private static final String NOT_DENIED = "(?<![未不非勿无否]|不[可能得要予]|没有|未被|取消|[过逾]期|涂改)";

    private static final int REMARK_CHARACTERS_MAX = 40;

    private final Pattern word;
    private final boolean hasPhrases;
    private final Pattern phrase;
    private final Pattern flag;

    VoidedRowMark() {
        this(NO_WORD);
    }

    VoidedRowMark(String words) {
        this(words, NO_WORD);
    }

    /** @param phrases that say it anywhere in a short remark; they are not folded */
    VoidedRowMark(String words, String phrases) {
        hasPhrases = !phrases.equals(NO_WORD);
        phrase = Pattern.compile("(?i)(?=" + phrases + ")" + NOT_DENIED);
        word = Pattern.compile(words);
        flag = Pattern.compile(
                "(is|times|是否)?(" + words
                        + ")(flag|status|at|on|date|time|(?<=ed)by|count|intotal|qty|quantity|amount|am|标[志记识]|状态|时间|日期|次数|数量|金额|人)?");
    }

    /** Whether the whole text is a word for it, or a short remark that says it. */
    public boolean isCalled(String text) {
        return isSaidIn(text) || isWord(SpellingNormaliser.fold(text));
    }

    boolean isSaidIn(String remark) {
        return hasPhrases
                && remark.length() <= REMARK_CHARACTERS_MAX
                && phrase.matcher(remark).find();
    }

    boolean isWord(String folded) {
        return word.matcher(folded).matches();
    }

    /** Whether a column with this header says yes or no to it, or when or how often it happened. */
    boolean isFlag(String foldedHeader) {
        return flag.matcher(foldedHeader).matches();
    }
}
