package com.jitrace.app.web.rest.gate;

import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "GateReason", description = "Why a part is not accepted")
public record GateRefusalReasonResponse(GateRefusalReason code, String detail) {
    static List<GateRefusalReasonResponse> of(List<GateRefusalReason> reasons) {
        Texts texts = Texts.in(Language.ENGLISH);
        return reasons.stream()
                .map(reason -> new GateRefusalReasonResponse(reason, texts.say("receiving.reason." + reason.name())))
                .toList();
    }
}
