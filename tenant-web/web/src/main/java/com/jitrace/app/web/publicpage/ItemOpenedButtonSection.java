package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.goods.code.HiddenCodeUrl;

/** The button by which a buyer says that the item is opened. */
public final class ItemOpenedButtonSection {

    private final VerdictWording wording;
    private final boolean hasHiddenCode;
    private final ItemPageParameters asked;

    ItemOpenedButtonSection(VerdictWording wording, boolean hasHiddenCode, ItemPageParameters asked) {
        this.wording = wording;
        this.hasHiddenCode = hasHiddenCode;
        this.asked = asked;
    }

    /** Whether the hidden code would record the item as opened. For one that is not released, it tells the brand. */
    public boolean opens() {
        return wording.verdict().standing().seal().isIntact()
                && wording.verdict().state() != VerdictState.CANCELLED
                && !wording.verdict().isLostOrStolen();
    }

    /** The place that the opening would publish. */
    public String place() {
        return wording.place(AdministrativeDivisions.city(asked.location().area()));
    }

    /** Whether the page leads a consumer who has scanned only the outer code to the form. */
    public boolean invitesTyping() {
        return opens() && hasHiddenCode && !wording.warns();
    }

    /** The address of the form, with the consumer's place if the page has one. */
    public String address() {
        return HiddenCodeUrl.PATH
                + wording.verdict().code()
                + asked.inLanguage(asked.language().tag());
    }

    /** When and where it was opened, or "". */
    public String opened() {
        return wording.opened().orElse("");
    }
}
