package com.jitrace.app.web.console.alerts;

import com.jitrace.app.channel.detection.AlertThresholdService;
import com.jitrace.app.channel.detection.ThresholdDryRun;
import com.jitrace.app.consumer.scananalysis.AlertThresholds;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The brand's thresholds, with a dry run on its own history. Numbers are kept as typed, so that a wrong one can be mended. */
@Named
@RequestScoped
public class AlertThresholdsPage {
    private final AlertThresholdService alertThresholdService;
    private final ConsolePageContext consolePageContext;
    private @Nullable Map<String, String> typed;
    private @Nullable Boolean redByHand;
    private @Nullable ThresholdDryRun tried;

    @Inject
    AlertThresholdsPage(AlertThresholdService alertThresholdService, ConsolePageContext consolePageContext) {
        this.alertThresholdService = alertThresholdService;
        this.consolePageContext = consolePageContext;
    }

    /** The numbers by the names of their fields. */
    public Map<String, String> getTyped() {
        if (typed == null) {
            AlertThresholds saved = alertThresholdService.read();
            typed = new HashMap<>(Map.of(
                    "alertPoints", String.valueOf(saved.alertPoints()),
                    "amberPoints", String.valueOf(saved.amberPoints()),
                    "divertedItems", String.valueOf(saved.divertedItems()),
                    "divertedPercent", String.valueOf(saved.divertedPercent())));
        }
        return typed;
    }

    public boolean isRedByHand() {
        return redByHand == null ? alertThresholdService.read().redByHand() : redByHand;
    }

    public void setRedByHand(boolean redByHand) {
        this.redByHand = redByHand;
    }

    public @Nullable ThresholdDryRun tried() {
        return tried;
    }

    public void dryRun() {
        valid().ifPresent(thresholds -> tried = alertThresholdService.dryRun(thresholds));
    }

    public @Nullable String save() {
        Optional<AlertThresholds> thresholds = valid();
        thresholds.ifPresent(alertThresholdService::save);
        return thresholds.isPresent() ? consolePageContext.go("thresholds", "thresholds.saved") : null;
    }

    /** Empty when a field is refused. */
    private Optional<AlertThresholds> valid() {
        AlertThresholds thresholds = new AlertThresholds(
                number("alertPoints"),
                number("amberPoints"),
                isRedByHand(),
                number("divertedItems"),
                number("divertedPercent"));
        thresholds
                .faults()
                .forEach(field ->
                        consolePageContext.refuseAt(field, consolePageContext.say("thresholds.range." + field)));
        return thresholds.faults().isEmpty() ? Optional.of(thresholds) : Optional.empty();
    }

    /** 0, which is in no range, for a text that is no number. */
    private int number(String field) {
        String text = Normalizer.normalize(Objects.requireNonNullElse(getTyped().get(field), ""), Normalizer.Form.NFKC)
                .strip();
        return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    }
}
