package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.quality.QualityClaimAnswerService;
import com.jitrace.app.supply.quality.QualityClaimView;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.quality.ClaimAnswerForm;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows a supplier the quality notices of its manufacturers, and takes its answer. */
@Named
@RequestScoped
public class QualityClaimPage {
    private @Nullable ClaimAnswerForm form;
    private @Nullable List<QualityClaimView> all;
    private @Nullable List<QualityClaimView> named;

    private final QualityClaimAnswerService qualityClaimAnswerService;
    private final ConsolePageContext consolePageContext;
    private final PartFileService partFileService;

    @Inject
    QualityClaimPage(
            QualityClaimAnswerService qualityClaimAnswerService,
            ConsolePageContext consolePageContext,
            PartFileService partFileService) {
        this.partFileService = partFileService;
        this.qualityClaimAnswerService = qualityClaimAnswerService;
        this.consolePageContext = consolePageContext;
    }

    public List<QualityClaimView> all() {
        if (all == null) {
            all = qualityClaimAnswerService.all();
        }
        return all;
    }

    /** The claim in the address, or none. */
    public List<QualityClaimView> named() {
        if (named == null) {
            named = qualityClaimAnswerService.read(consolePageContext.parameter("id")).stream()
                    .toList();
        }
        return named;
    }

    public boolean isAnswerable() {
        return named().stream().anyMatch(QualityClaimView::isAnswerable);
    }

    public @Nullable String answer(boolean accepted) throws IOException {
        String id = named().getFirst().id();
        Optional<LocalisableMessage> refusal =
                getForm().send(accepted, partFileService, answer -> qualityClaimAnswerService.answer(id, answer));
        return refusal.isEmpty()
                ? consolePageContext.go("claim?id=" + id, "quality.answer.ANSWERED")
                : consolePageContext.refuse(refusal.get().in(consolePageContext.text()));
    }

    public ClaimAnswerForm getForm() {
        if (form == null) {
            form = new ClaimAnswerForm(named().stream().findFirst());
        }
        return form;
    }
}
