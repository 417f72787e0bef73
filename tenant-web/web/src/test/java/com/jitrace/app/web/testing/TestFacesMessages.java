package com.jitrace.app.web.testing;

import jakarta.faces.application.FacesMessage;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.ExternalContextWrapper;
import jakarta.faces.context.FacesContextWrapper;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the faults that a bean shows, in place of Faces. */
public final class TestFacesMessages extends FacesContextWrapper {
    private final List<String> shown = new ArrayList<>();

    private TestFacesMessages() {
        super(null);
    }

    public static List<String> of(Runnable action) {
        TestFacesMessages faces = new TestFacesMessages();
        setCurrentInstance(faces);
        try {
            action.run();
        } finally {
            setCurrentInstance(null);
        }
        return faces.shown;
    }

    /** Its request has no parameters. */
    @Override
    public ExternalContext getExternalContext() {
        return new ExternalContextWrapper(null) {
            @Override
            public Object getRequest() {
                return Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {HttpServletRequest.class},
                        (request, method, arguments) -> "");
            }
        };
    }

    @Override
    public void addMessage(@Nullable String field, FacesMessage message) {
        shown.add(message.getSummary());
    }
}
