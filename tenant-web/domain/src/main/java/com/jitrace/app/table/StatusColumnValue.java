package com.jitrace.app.table;

import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.YesNoParser;
import java.util.function.Function;
import java.util.regex.Pattern;

/** What a column "Status" says about its row. */
public enum StatusColumnValue {
    GOOD(
            "ok|good|pass(ed)?|accepted|valid|active|open|released|unrestricted|printed|verified|commissioned|packed|aggregated|shipped|delivered|received|sold|paid|completed?|done|success|approved|posted|fulfilled|enabled|unused|publish(ed)?",
            "合格|正常|成功|通过|有效|营业中?|合作中|未(作废|使用|核销|兑换)|已(审核|过账|记账|出库|入库|签收)|已?(启用|完成|放行|激活|打印|装箱|发货|收货|售出?)",
            "io|gut|aktiv|offen|frei(gegeben)?|gedruckt|verpackt|versendet|versandt|geliefert|erhalten|verkauft|bezahlt|abgeschlossen",
            "bon|conforme|actif|(accepte|ouvert|libere|expedie|livre|recu|vendu|paye)e?",
            "(buen|correct|aceptad|activ|abiert|liberad|enviad|entregad|recibid|vendid|pagad)[oa]"),
    BAD(
            "nok|ng|notok|bad|fail(ed)?|r?eject(ed)?|invalid|error|noread|scrap(ped)?|wasted?|void(ed)?|cancell?ed|destroyed|damaged|decommissioned|(un|not)(printed|shipped)",
            "不合格|未发货|不良|失败|无效|废品|已?(剔除|作废|报废|取消)",
            "nio|schlecht|fehler|ausschuss|ausgeschleust|storniert|storno|abgelehnt|annulliert",
            "nonconforme|rebut|(mauvais|rejete|refuse|annule)e?",
            "noconforme|(mal|rechazad|desechad|anulad|cancelad)[oa]"),
    /** Also an empty cell, and a number: 0 means good on one machine and bad on another. */
    UNCLEAR;

    private final Pattern words;

    StatusColumnValue(String... byLanguage) {
        words = Pattern.compile(String.join("|", byLanguage));
    }

    public static StatusColumnValue of(String cell) {
        String word = SpellingNormaliser.fold(cell);
        if (GOOD.words.matcher(word).matches()) {
            return GOOD;
        }
        return BAD.words.matcher(word).matches() ? BAD : UNCLEAR;
    }

    /** The reader for a column, which may also be a flag such as "Rejected". */
    public static Function<String, StatusColumnValue> below(String header) {
        return ColumnHeaderDictionary.REJECTED.test(header) ? StatusColumnValue::ofFlag : StatusColumnValue::of;
    }

    /** For a flag, where "yes" is bad. */
    public static StatusColumnValue ofFlag(String cell) {
        return cell.isEmpty()
                ? GOOD
                : YesNoParser.read(cell).map(rejected -> rejected ? BAD : GOOD).orElseGet(() -> of(cell));
    }
}
