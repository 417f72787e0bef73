package com.jitrace.app.governance.tier;

import com.jitrace.app.table.FieldFile;
import com.jitrace.app.text.Spelling;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.Locale;
import java.util.Map;

/**
 * A partner to be admitted, as it was typed.
 *
 * @param login the sign-in name of its first account
 * @param reference of an organisation that is here already, in place of name and login; or ""
 * @param kind a word for its {@link Preset}
 * @param places countries and regions by name or code, or "*"; "" gives a distributor's partner all of the distributor's
 * @param days for which it is authorised; a distributor's partner at most as long as the distributor
 * @param admitsOthers whether it may admit partners of its own
 */
public record PartnerForm(
        String name, String login, String reference, String kind, String places, int days, boolean admitsOthers) {
    public static final int USUAL_DAYS = 365;
    static final int DAYS_MAX = 3_650;

    static final Map<String, String> HEADERS = Map.of(
            "name", "partner|company|名称|公司名称|合作伙伴",
            "login", "signinname|user(name)?|登录名",
            "kind", "type|role|类型",
            "places", "regions?|territory|区域|授权区域|地区",
            "days", "天数",
            "admits", "mayadmit|可发展下级");

    public PartnerForm {
        name = name.strip();
        login = login.strip();
        reference = reference.strip();
    }

    /** A number of days that cannot be read becomes 0, which is refused. */
    static PartnerForm of(FieldFile.FieldRow row) {
        String days = row.text("days");
        return new PartnerForm(
                row.text("name"),
                row.text("login").toLowerCase(Locale.ROOT),
                "",
                row.text("kind").isEmpty() ? Preset.DISTRIBUTOR.name() : row.text("kind"),
                row.text("places"),
                days.isEmpty() ? USUAL_DAYS : days.matches("[0-9]{1,5}") ? Integer.parseInt(days) : 0,
                Spelling.fold(row.text("admits")).matches("yes|y|true|1|x|是"));
    }

    CanonicalJson json() {
        return CanonicalJson.EMPTY
                .with("name", name)
                .with("login", login)
                .with("kind", kind)
                .with("places", places)
                .with("days", days)
                .with("admits", admitsOthers ? 1 : 0);
    }

    static PartnerForm parse(CanonicalJson json) {
        return new PartnerForm(
                json.text("name"),
                json.text("login"),
                "",
                json.text("kind"),
                json.text("places"),
                (int) json.whole("days"),
                json.whole("admits") == 1);
    }
}
