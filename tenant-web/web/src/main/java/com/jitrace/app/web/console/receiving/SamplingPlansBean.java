package com.jitrace.app.web.console.receiving;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.gate.AqlSamplingPlan;
import com.jitrace.app.supply.gate.LotSamplingPlan;
import com.jitrace.app.supply.receiving.SamplingPlanService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists and sets the part numbers' own sampling plans, on the page of the gates. */
@Named
@RequestScoped
public class SamplingPlansBean {
    private final SamplingPlanService samplingPlanService;
    private final ConsolePageContext consolePageContext;
    private final PageAddress pageAddress;
    private String kind = "FIXED";
    private String sampleSize = "5";
    private String acceptanceNumber = "0";
    private String level = AqlSamplingPlan.Level.II.name();
    private String aql = "1.0";

    @Inject
    SamplingPlansBean(
            SamplingPlanService samplingPlanService, ConsolePageContext consolePageContext, PageAddress pageAddress) {
        this.samplingPlanService = samplingPlanService;
        this.consolePageContext = consolePageContext;
        this.pageAddress = pageAddress;
    }

    public record Row(ProductId product, String name, String plan) {}

    @PostConstruct
    void begin() {
        chosen().flatMap(SamplingPlanService.PartNumberPlan::plan).ifPresent(plan -> {
            switch (plan) {
                case LotSamplingPlan.Fixed fixed -> {
                    sampleSize = String.valueOf(fixed.sampleSize());
                    acceptanceNumber = String.valueOf(fixed.acceptanceNumber());
                }
                case AqlSamplingPlan standard -> {
                    kind = "AQL";
                    level = standard.level().name();
                    aql = standard.aql();
                }
            }
        });
    }

    private Optional<SamplingPlanService.PartNumberPlan> chosen() {
        String product = pageAddress.text("part");
        return product.isEmpty()
                ? Optional.empty()
                : samplingPlanService.all().stream()
                        .filter(one -> one.product().value().equals(product))
                        .findFirst();
    }

    public String chosenName() {
        return chosen().map(SamplingPlanService.PartNumberPlan::name).orElse("");
    }

    public List<Row> rows() {
        return samplingPlanService.all().stream()
                .map(one -> new Row(
                        one.product(),
                        one.name(),
                        one.plan().map(this::inWords).orElseGet(() -> consolePageContext.say("receiving.plan.GATE"))))
                .toList();
    }

    private String inWords(LotSamplingPlan plan) {
        return switch (plan) {
            case LotSamplingPlan.Fixed fixed ->
                consolePageContext.say("receiving.plan.is-fixed", fixed.sampleSize(), fixed.acceptanceNumber());
            case AqlSamplingPlan standard -> {
                LotSamplingPlan.Fixed example = standard.forLotOf(1_000);
                yield consolePageContext.say(
                        "receiving.plan.is-aql",
                        standard.level().printed(),
                        standard.aql(),
                        example.sampleSize(),
                        example.acceptanceNumber());
            }
        };
    }

    public @Nullable String save() {
        Optional<LotSamplingPlan> plan;
        try {
            plan = typed();
        } catch (IllegalArgumentException misformed) {
            return consolePageContext.refuseAt("size", consolePageContext.say("receiving.plan.numbers"));
        }
        SamplingPlanService.Outcome outcome = samplingPlanService.set(new ProductId(pageAddress.text("part")), plan);
        return outcome == SamplingPlanService.Outcome.SAVED
                ? consolePageContext.go("gates", "receiving.plan.SAVED")
                : consolePageContext.refuse(consolePageContext.say("receiving.plan." + outcome));
    }

    private Optional<LotSamplingPlan> typed() {
        return switch (kind) {
            case "GATE" -> Optional.empty();
            case "AQL" -> Optional.of(new AqlSamplingPlan(AqlSamplingPlan.Level.valueOf(level), aql));
            default ->
                Optional.of(new LotSamplingPlan.Fixed(
                        Integer.parseInt(sampleSize.strip()), Integer.parseInt(acceptanceNumber.strip())));
        };
    }

    public List<AqlSamplingPlan.Level> levels() {
        return List.of(AqlSamplingPlan.Level.values());
    }

    public List<String> limits() {
        return AqlSamplingPlan.LIMITS;
    }

    public String getKind() {
        return kind;
    }

    public void setKind(@Nullable String kind) {
        this.kind = kind == null ? "" : kind;
    }

    public String getSampleSize() {
        return sampleSize;
    }

    public void setSampleSize(@Nullable String sampleSize) {
        this.sampleSize = sampleSize == null ? "" : sampleSize;
    }

    public String getAcceptanceNumber() {
        return acceptanceNumber;
    }

    public void setAcceptanceNumber(@Nullable String acceptanceNumber) {
        this.acceptanceNumber = acceptanceNumber == null ? "" : acceptanceNumber;
    }

    public String getLevel() {
        return level;
    }

    public void setLevel(@Nullable String level) {
        this.level = level == null ? "" : level;
    }

    public String getAql() {
        return aql;
    }

    public void setAql(@Nullable String aql) {
        this.aql = aql == null ? "" : aql;
    }
}
