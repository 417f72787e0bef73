package com.jitrace.app.web.console.list;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.faces.component.UIViewRoot;
import jakarta.faces.event.SystemEvent;
import jakarta.faces.event.SystemEventListener;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Hands a request with {@code export=LIST.FORMAT} to {@link ListExports} before its page is rendered. Registered in faces-config.xml. */
public class ListExportListener implements SystemEventListener {
    @Override
    public boolean isListenerForSource(Object source) {
        return source instanceof UIViewRoot;
    }

    @Override
    public void processEvent(SystemEvent event) {
        String asked = event.getFacesContext()
                .getExternalContext()
                .getRequestParameterMap()
                .get("export");
        if (asked != null) {
            try {
                CDI.current().select(ListExports.class).get().answer(event.getFacesContext(), asked);
            } catch (IOException e) {
                throw new UncheckedIOException("the export cannot be sent", e);
            }
        }
    }
}
