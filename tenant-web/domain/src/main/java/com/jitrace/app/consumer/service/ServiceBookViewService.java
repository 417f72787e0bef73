package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.verification.VerdictPackCaller;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows warranty and service book to anyone who has the item's code, so that a second-hand buyer can read them too. */
@ApplicationScoped
public class ServiceBookViewService {
    /** A business step of an industry pack that was recorded after the sale. */
    public record PackService(LocalDate day, String label) {}

    public record ItemCare(Optional<Warranty> warranty, List<ItemServiceBookEntry> entries, List<PackService> steps) {}

    private final Databases databases;
    private final VerdictPackCaller verdictPackCaller;
    private final ServiceEntryRepository serviceEntryRepository;
    private final WarrantyRepository warrantyRepository;

    @Inject
    ServiceBookViewService(
            Databases databases,
            VerdictPackCaller verdictPackCaller,
            ServiceEntryRepository serviceEntryRepository,
            WarrantyRepository warrantyRepository) {
        this.databases = databases;
        this.verdictPackCaller = verdictPackCaller;
        this.serviceEntryRepository = serviceEntryRepository;
        this.warrantyRepository = warrantyRepository;
    }

    public ItemCare read(OwnableItem item, Language language) {
        Map<String, String> labels = verdictPackCaller
                .content(item.verdict(), language, List.of(language.locale()))
                .stepLabels();
        List<PackService> steps = item.verdict().journey().reversed().stream()
                .filter(step -> step.event().prior().status().equals(ItemState.SOLD))
                .flatMap(
                        step -> Optional.ofNullable(labels.get(step.event().doc()))
                                .map(label -> new PackService(step.day(), label))
                                .stream())
                .toList();
        return databases.readOnly(
                item.issued().brand(),
                () -> new ItemCare(Warranty.of(warrantyRepository, item), serviceEntryRepository.ofItem(item), steps));
    }
}
