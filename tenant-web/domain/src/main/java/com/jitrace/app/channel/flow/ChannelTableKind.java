package com.jitrace.app.channel.flow;

import java.util.Locale;

/** The tables of the page Channels. */
public enum ChannelTableKind {
    PLACES,
    CITIES,
    FLOWS,
    CITY_FLOWS,
    PARTNERS,
    DAYS;

    /** Its name in addresses and in the keys of texts. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
