package com.jitrace.app.web.console.input;

import jakarta.el.MethodExpression;
import jakarta.faces.context.FacesContext;
import java.util.List;
import org.primefaces.component.autocomplete.AutoComplete;

/** A field that suggests while the user types. Its value is a text, and never null. */
public abstract class SuggestingInput extends AutoComplete {
    private static final int WAIT_MILLIS = 150;
    private static final int PANEL_PIXELS_MAX = 260;

    SuggestingInput() {
        setQueryDelay(WAIT_MILLIS);
        setScrollHeight(PANEL_PIXELS_MAX);
        // outside a modal dialog the panel could not be used
        setAppendTo("@form");
    }

    public abstract List<String> suggest(String typed);

    @Override
    public MethodExpression getCompleteMethod() {
        return getFacesContext()
                .getApplication()
                .getExpressionFactory()
                .createMethodExpression(
                        getFacesContext().getELContext(), "#{component.suggest}", List.class, new Class<?>[] {
                            String.class
                        });
    }

    @Override
    protected Object getConvertedValue(FacesContext context, Object submitted) {
        return submitted;
    }
}
