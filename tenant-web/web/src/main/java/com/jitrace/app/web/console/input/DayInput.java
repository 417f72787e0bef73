package com.jitrace.app.web.console.input;

import jakarta.faces.component.UIComponent;
import jakarta.faces.context.FacesContext;
import jakarta.faces.convert.Converter;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.primefaces.component.datepicker.DatePicker;

/** The tag {@code j:day}: a day that is typed or picked from a calendar. Its value is a text like 2027-03-01, or "". */
public class DayInput extends DatePicker {
    public DayInput() {
        setPattern("yyyy-MM-dd");
        setShowIcon(true);
        setShowOnFocus(false);
        setFocusOnSelect(true);
        // a mistyped day must be refused, not dropped
        setKeepInvalid(true);
        setAutoDetectDisplay(false);
        setAppendTo("@form");
    }

    @Override
    public String getPlaceholder() {
        return InputComponentTranslations.current().say("input.day");
    }

    @Override
    public Converter<String> getConverter() {
        return new AsTyped();
    }

    @Override
    protected Object getConvertedValue(FacesContext context, Object submitted) {
        return submitted.toString().strip();
    }

    @Override
    protected void validateValue(FacesContext context, Object typed) {
        try {
            if (!isEmpty(typed)) {
                LocalDate unused = LocalDate.parse(typed.toString());
            }
        } catch (DateTimeParseException unreadable) {
            InputComponentTranslations.refuse(context, this, "lots.day-bad", typed);
        }
    }

    private static final class AsTyped implements Converter<String> {
        @Override
        public String getAsObject(FacesContext context, UIComponent field, String text) {
            return text;
        }

        @Override
        public String getAsString(FacesContext context, UIComponent field, String text) {
            return text;
        }
    }
}
