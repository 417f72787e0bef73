package com.jitrace.app.goods.movement;

import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.goods.lot.ContractLotOpener;
import com.jitrace.app.goods.media.MediaFileCopier;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives brands what checked steps refer to, before those are written: new lots and files. Call it outside transactions. */
@ApplicationScoped
class MovementLotAndFileDeliverer {
    private final ContractLotOpener contractLotOpener;
    private final EnabledPackCache enabledPackCache;
    private final MediaFileCopier mediaFileCopier;

    @Inject
    MovementLotAndFileDeliverer(
            ContractLotOpener contractLotOpener, EnabledPackCache enabledPackCache, MediaFileCopier mediaFileCopier) {
        this.contractLotOpener = contractLotOpener;
        this.enabledPackCache = enabledPackCache;
        this.mediaFileCopier = mediaFileCopier;
    }

    /** Present if a brand could not take a file. */
    Optional<MovementRefusal> handOverFiles(ValidatedSteps checked) {
        Map<OrganisationId, Set<String>> byBrand = new HashMap<>();
        for (PlannedEntry entry : checked.entries()) {
            OrganisationId brand = entry.share().party().tenant();
            entry.event()
                    .document()
                    .flatMap(StepPackValuesDocument::of)
                    .ifPresent(step -> step.values().forEach((name, value) -> {
                        if (Hash.isHex(value)
                                && enabledPackCache
                                        .of(brand)
                                        .field(name)
                                        .filter(PackField::isFile)
                                        .isPresent()) {
                            byBrand.computeIfAbsent(brand, first -> new HashSet<>())
                                    .add(value);
                        }
                    }));
        }
        return byBrand.entrySet().stream()
                .flatMap(files ->
                        mediaFileCopier
                                .handOver(checked.organisation(), files.getKey(), List.copyOf(files.getValue()))
                                .stream())
                .findFirst()
                .map(key -> new MovementRefusal("", key));
    }

    /** The ids of the lots that a contract manufacturer names, by {@link MovementDraft#lotKey}. */
    Map<String, String> openLotsOfBrands(ValidatedSteps checked) {
        Map<String, String> ids = new HashMap<>();
        Set<List<Object>> stated = new HashSet<>();
        for (PlannedEntry entry : checked.entries()) {
            SelectionBrandShare share = entry.share();
            if (!share.own()
                    && entry.action() instanceof MovementAction.Release release
                    && stated.add(List.of(share.products(), release))) {
                release.lot()
                        .ifPresent(label -> ids.put(
                                MovementDraft.lotKey(share.products(), label),
                                contractLotOpener.open(
                                        share.party().tenant(),
                                        share.products().iterator().next(),
                                        label,
                                        release.days())));
            }
        }
        return ids;
    }
}
