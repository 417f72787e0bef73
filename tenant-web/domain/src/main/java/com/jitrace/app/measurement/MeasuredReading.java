package com.jitrace.app.measurement;

import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.spi.MeasuredValue;

/** What the {@link MeasuredValueReader} makes of a text. */
public sealed interface MeasuredReading {
    /** @param value in the unit of its field */
    record Read(MeasuredValue value) implements MeasuredReading {}

    /** The text is empty, or says that nothing was measured, like "n/a". */
    record NoValue() implements MeasuredReading {}

    /** An error of the sender, which says nothing about the goods. */
    record Unreadable(UnreadableCause cause, LocalisableMessage why) implements MeasuredReading {}
}
