package com.jitrace.app.web.console.input;

import com.jitrace.app.text.Texts;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.faces.application.FacesMessage;
import jakarta.faces.component.UIInput;
import jakarta.faces.context.FacesContext;

/** The page's texts for components, into which nothing is injected. */
final class InputComponentTranslations {
    private InputComponentTranslations() {}

    static Texts current() {
        return CDI.current().select(ConsolePageContext.class).get().text();
    }

    static void refuse(FacesContext context, UIInput field, String key, Object... values) {
        String sentence = current().say(key, values);
        context.addMessage(
                field.getClientId(context), new FacesMessage(FacesMessage.SEVERITY_ERROR, sentence, sentence));
        field.setValid(false);
    }
}
