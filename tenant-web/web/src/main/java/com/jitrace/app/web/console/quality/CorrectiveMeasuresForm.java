package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.quality.CorrectiveMeasures;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Containment, cause and action as typed, by a manufacturer or a supplier. */
public final class CorrectiveMeasuresForm {
    private String containment;
    private String rootCause;
    private String correctiveAction;
    private String verification;
    private String prevention;

    CorrectiveMeasuresForm(CorrectiveMeasures stored) {
        containment = stored.containment();
        rootCause = stored.rootCause();
        correctiveAction = stored.correctiveAction();
        verification = stored.verification();
        prevention = stored.prevention();
    }

    CorrectiveMeasures typed() {
        return new CorrectiveMeasures(containment, rootCause, correctiveAction, verification, prevention);
    }

    public String getContainment() {
        return containment;
    }

    public void setContainment(@Nullable String containment) {
        this.containment = Objects.requireNonNullElse(containment, "");
    }

    public String getRootCause() {
        return rootCause;
    }

    public void setRootCause(@Nullable String rootCause) {
        this.rootCause = Objects.requireNonNullElse(rootCause, "");
    }

    public String getCorrectiveAction() {
        return correctiveAction;
    }

    public void setCorrectiveAction(@Nullable String correctiveAction) {
        this.correctiveAction = Objects.requireNonNullElse(correctiveAction, "");
    }

    public String getVerification() {
        return verification;
    }

    public void setVerification(@Nullable String verification) {
        this.verification = Objects.requireNonNullElse(verification, "");
    }

    public String getPrevention() {
        return prevention;
    }

    public void setPrevention(@Nullable String prevention) {
        this.prevention = Objects.requireNonNullElse(prevention, "");
    }
}
