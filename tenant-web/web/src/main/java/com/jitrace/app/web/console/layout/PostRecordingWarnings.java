package com.jitrace.app.web.console.layout;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;

/** Warnings about what was just recorded. They stand at the top of the next page, because its message fades. */
@Named
@RequestScoped
public class PostRecordingWarnings {
    private static final String KEPT = "warnings";

    private List<String> taken = List.of();

    public void keep(List<String> sentences) {
        if (!sentences.isEmpty()) {
            session().put(KEPT, String.join("\n", sentences));
        }
    }

    /** They are removed from the session, but stay available for this request. */
    public List<String> all() {
        if (session().remove(KEPT) instanceof String sentences) {
            taken = sentences.lines().toList();
        }
        return taken;
    }

    private static Map<String, Object> session() {
        return FacesContext.getCurrentInstance().getExternalContext().getSessionMap();
    }
}
