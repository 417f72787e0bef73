package com.jitrace.app.measurement;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates between units as people write them (℃, mΩ, Nm, 公斤) and their UCUM codes. */
public final class UnitSpellings {
    /** The units of workshops and laboratories: the UCUM code, and behind it other spellings. They are also found in the wrong case. */
    private static final List<List<String>> COMMON = Stream.of(
                    "nm 纳米; um 微米; mm 毫米 Mm; cm 厘米 公分; m 米; km 千米 公里; [in_i] in inch \" 英寸; [ft_i] ft 英尺",
                    "mm2 平方毫米; cm2 平方厘米; m2 平方米 平米; m3 立方米",
                    "uL ul 微升; mL ml ML cc 毫升; cL cl 厘升; L l 升 公升; L/min l/min lpm; mL/min ml/min; m3/h",
                    "ug 微克; mg MG 毫克; g 克 公克; 500.g 斤 市斤; kg kgs 千克 公斤; t mt MT 吨; [lb_av] lb lbs 磅; [oz_av] oz",
                    "us 微秒; ms MS 毫秒; s sec 秒; min 分钟; h hr hrs 小时; d day days 天",
                    "/min 1/min min-1 rpm r/min U/min tr/min 转/分 转/分钟 转每分; Hz 赫兹; kHz; MHz",
                    "mm/s; m/s; km/h",
                    "Pa 帕; hPa; kPa 千帕; MPa 兆帕; GPa; N/mm2; mbar; bar 巴; [psi] psi; mm[Hg] mmHg; kgf/cm2",
                    "N 牛 牛顿; kN 千牛; kgf; [lbf_av] lbf",
                    "N.m Nm N-m 牛米 牛.米; mN.m mNm; N.cm Ncm; kN.m kNm; kgf.cm; kgf.m; [lbf_av].[ft_i] lbf.ft ft.lbf ft-lb",
                    "Cel degC 摄氏度; [degF] degF 华氏度; K; deg",
                    "uV; mV 毫伏; V 伏 伏特 VDC VAC; kV 千伏; uA 微安; mA MA 毫安; A 安 安培; kA",
                    "uOhm 微欧; mOhm 毫欧; Ohm 欧 欧姆; kOhm 千欧; MOhm 兆欧; GOhm",
                    "mA.h mAh 毫安时; A.h Ah 安时; mW.h mWh; W.h Wh 瓦时; kW.h kWh 千瓦时; MW.h MWh; J 焦; kJ; MJ",
                    "mW 毫瓦; W 瓦; kW 千瓦; MW 兆瓦; pF; nF; uF; uH; mH",
                    "%; [ppth] ‰; [ppm] ppm; [ppb] ppb; g/kg; mg/kg; ug/kg; ug/g; g/L g/l; mg/L mg/l; ug/L ug/l")
            .flatMap(kind -> Stream.of(kind.split("; ", -1)))
            .map(unit -> List.of(unit.split(" ", -1)))
            .toList();

    private static final Map<String, String> CODES = codes();
    private static final Pattern SHORE = Pattern.compile("Shore ?([A-D])");
    private static final Pattern JOINER = Pattern.compile(" ?[·⋅•*×] ?|(?<=\\p{L}) (?=\\p{L})");
    private static final Pattern LAST_WORD = Pattern.compile("[^ ]+$");
    private static final Pattern DRAWN_SHORE = Pattern.compile("\\{Shore([A-D])}");
    private static final Map<String, String> DRAWN = Map.of("Cel", "°C", "[degF]", "°F", "um", "µm", "uOhm", "µΩ");

    private UnitSpellings() {}

    private static Map<String, String> codes() {
        Map<String, String> codes = new HashMap<>();
        COMMON.forEach(unit -> unit.forEach(spelling -> codes.put(spelling, unit.getFirst())));
        return Map.copyOf(codes);
    }

    /** The unit as a specification stores it: signs and Chinese words become UCUM, and a text in ASCII such as "Nm" stays. */
    public static String stored(String typed) {
        String symbols = withoutSigns(typed);
        return symbols.chars().allMatch(c -> c > ' ' && c < 0x80) ? symbols : CODES.getOrDefault(code(typed), symbols);
    }

    /** A unit, or a value that ends with one, as drawings write it. */
    public static String drawn(String text) {
        return LAST_WORD.matcher(text).replaceFirst(last -> {
            String unit = DRAWN.getOrDefault(last.group(), last.group()).replaceFirst("^([mkMG]?)Ohm$", "$1Ω");
            return Matcher.quoteReplacement(DRAWN_SHORE.matcher(unit).replaceFirst("Shore $1"));
        });
    }

    /** The UCUM code of a spelling. An unknown one is only tidied. */
    static String code(String typed) {
        String tidy = tidy(typed);
        return CODES.getOrDefault(tidy, tidy);
    }

    /** Whether it is a common unit, in any case. */
    static boolean isKnown(String typed) {
        return !ignoringCase(typed).isEmpty();
    }

    static boolean isCommon(String code) {
        return CODES.containsKey(code);
    }

    /** The codes of the common units that have this spelling in any case. */
    static List<String> ignoringCase(String typed) {
        String tidy = tidy(typed);
        return CODES.entrySet().stream()
                .filter(spelling -> spelling.getKey().equalsIgnoreCase(tidy))
                .map(Map.Entry::getValue)
                .collect(Collectors.collectingAndThen(Collectors.toSet(), List::copyOf));
    }

    private static String tidy(String typed) {
        return JOINER.matcher(withoutSigns(typed))
                .replaceAll(".")
                .replace("^", "")
                .replace(" ", "");
    }

    private static String withoutSigns(String typed) {
        // the ordinal sign is a common stand-in for the degree sign
        String plain = SpellingNormaliser.plain(typed.replace('º', '°'))
                .replaceAll("° ?[Cc]", "Cel")
                .replaceAll("° ?[Ff]", "[degF]")
                .replaceAll("°$", "deg")
                .replace("μ", "u")
                .replace("Ω", "Ohm")
                .replace('∕', '/')
                .replace('·', '.');
        Matcher shore = SHORE.matcher(plain);
        return shore.matches() ? "{Shore" + shore.group(1) + "}" : plain;
    }
}
