package com.jitrace.app.goods.context;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ProcessStep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns events into the steps that a pack sees, with their cities and its own values. */
final class PackHistoryBuilder {
    private static final int OPENINGS_PER_QUERY_MAX = 1_000;

    private final PackContextPurpose query;
    private final Map<String, CommitmentOpening> openings = new HashMap<>();
    private final Map<PartyId, String> names = new HashMap<>();
    private final Map<List<Object>, ProcessStep> made = new HashMap<>();

    PackHistoryBuilder(
            PartnershipRepository partnershipRepository,
            CommitmentOpeningRepository commitmentOpeningRepository,
            PackContextPurpose query,
            List<ItemJourneyStep> events,
            PartnerLookup partnerLookup) {
        this.query = query;
        List<String> commitments = events.stream()
                .flatMap(event -> Stream.of(event.opening(), event.doc()))
                .filter(one -> !one.isEmpty())
                .distinct()
                .toList();
        for (int from = 0; from < commitments.size(); from += OPENINGS_PER_QUERY_MAX) {
            commitmentOpeningRepository
                    .findAll(commitments.subList(from, Math.min(commitments.size(), from + OPENINGS_PER_QUERY_MAX)))
                    .forEach(opening -> openings.put(opening.commitment(), opening));
        }
        if (query.purpose() == PackContextPurpose.Purpose.REPORT) {
            names.put(query.brandParty(), query.brandName());
            events.stream()
                    .flatMap(event -> Stream.of(event.author(), event.toParty()))
                    .filter(party -> !party.isEmpty())
                    .forEach(party -> names.computeIfAbsent(
                            party, id -> partnershipRepository.nameOf(id).orElse("")));
        }
    }

    List<ProcessStep> of(PackDescription pack, List<ItemJourneyStep> journey) {
        return journey.stream()
                .map(event -> made.computeIfAbsent(List.of(pack.id(), event.id()), key -> step(pack, event)))
                .toList();
    }

    private ProcessStep step(PackDescription pack, ItemJourneyStep event) {
        StepPackValuesDocument document = Optional.ofNullable(openings.get(event.doc()))
                .flatMap(StepPackValuesDocument::of)
                .orElse(new StepPackValuesDocument(event.act(), Map.of()));
        return new ProcessStep(
                pack.businessStep(document.step()).map(BusinessStep::id).orElse(name(event)),
                document.madeAt(event.happenedAt()),
                event.region(),
                Optional.ofNullable(openings.get(event.opening()))
                        .map(place -> place.text("city"))
                        .orElse(""),
                party(event.author()),
                Optional.of(event.toParty()).filter(to -> !to.isEmpty()).map(this::party),
                pack.stepValues(document));
    }

    /** The first run of an entry about building is the item, and the others are its parts. The brand sees both: an assembly holds one brand's parts. */
    static String name(ItemJourneyStep event) {
        boolean ofPart = event.id().part() > 0;
        return switch (event.act()) {
            case "assemble" -> ofPart ? "build-in" : "assemble";
            case "disassemble" -> ofPart ? "take-out" : "disassemble";
            default -> event.act();
        };
    }

    private ProcessStep.Party party(PartyId id) {
        return new ProcessStep.Party(id.value(), names.getOrDefault(id, ""), id.equals(query.brandParty()));
    }
}
