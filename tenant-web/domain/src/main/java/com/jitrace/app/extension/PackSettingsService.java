package com.jitrace.app.extension;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Switches packs on and off for the signed-in brand, and stores their settings. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class PackSettingsService {
    private final UnitOfWork unitOfWork;
    private final EnabledPackCache enabledPackCache;
    private final InstalledPackRegistry installedPackRegistry;
    private final SecurityLog log;
    private final BrandPackSettingsRepository brandPackSettingsRepository;
    private final PackStepCursorRepository packStepCursorRepository;
    private final ApprovalService approvalService;

    @Inject
    PackSettingsService(
            UnitOfWork unitOfWork,
            EnabledPackCache enabledPackCache,
            InstalledPackRegistry installedPackRegistry,
            SecurityLog log,
            BrandPackSettingsRepository brandPackSettingsRepository,
            PackStepCursorRepository packStepCursorRepository,
            ApprovalService approvalService) {
        this.approvalService = approvalService;
        this.unitOfWork = unitOfWork;
        this.enabledPackCache = enabledPackCache;
        this.installedPackRegistry = installedPackRegistry;
        this.log = log;
        this.brandPackSettingsRepository = brandPackSettingsRepository;
        this.packStepCursorRepository = packStepCursorRepository;
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public BrandPacks own() {
        return enabledPackCache.of(unitOfWork.user().organisation());
    }

    /** What was decided about the pack; off and without settings if nothing was. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public BrandPackSettings choice(String pack) {
        return own().choice(pack).orElse(new BrandPackSettings(pack, false, Map.of(), false));
    }

    /** Switching off keeps the stored settings, and is also possible for a pack that is gone. */
    public SaveResult choose(BrandPackSettings typed) {
        Optional<PackDescription> pack = installedPackRegistry.find(typed.pack());
        if (pack.isEmpty() && (typed.enabled() || own().choice(typed.pack()).isEmpty())) {
            return SaveResult.NotStored.of("pack", "packs.not-installed", typed.pack());
        }
        if (!typed.enabled()) {
            return store(choice(typed.pack()).switched(false));
        }
        PackFieldSet fields = pack.orElseThrow().settingFields();
        Map<String, String> settings = fields.canonical(typed.settings());
        List<FieldFault> faults = new ArrayList<>();
        typed.settings().keySet().stream()
                .filter(name -> !fields.pack().owns(name))
                .forEach(name -> faults.add(FieldFault.of(name, "packs.unknown-field", name)));
        fields.faults(settings)
                .forEach((name, words) -> faults.add(new FieldFault(0, name, LocalisableMessage.ofPack(words))));
        return faults.isEmpty()
                ? store(new BrandPackSettings(typed.pack(), true, settings, typed.stopOnFailure()))
                : new SaveResult.NotStored(faults);
    }

    /** Whether the pack is off, and goods with its steps would still be under its stops. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public boolean retainsGoods(String pack) {
        BrandPacks own = own();
        return !choice(pack).enabled()
                && (own.retaining().stream().anyMatch(one -> one.pack().id().equals(pack))
                        || own.missing().stream().anyMatch(one -> one.pack().equals(pack)));
    }

    /** Asks another administrator to free those goods. Returns the request's id; empty unless the pack {@linkplain #retainsGoods retains goods}. */
    public Optional<String> askToReleaseGoods(String pack) {
        return retainsGoods(pack)
                ? Optional.of(unitOfWork.inTransaction(() -> approvalService
                        .ask(new ApprovalRequestContent(
                                PackGoodsReleaseHandler.KIND,
                                pack,
                                CanonicalJson.EMPTY.with(PackGoodsReleaseHandler.PACK, pack)))
                        .id()))
                : Optional.empty();
    }

    private SaveResult store(BrandPackSettings choice) {
        return unitOfWork.inTransaction(() -> {
            log.recordInTransaction(
                    unitOfWork.user(),
                    choice.enabled() ? SecurityEvent.Kind.PACK_ON : SecurityEvent.Kind.PACK_OFF,
                    choice.pack());
            brandPackSettingsRepository.store(choice);
            packStepCursorRepository.followChoices(enabledPackCache.of().own().file());
            return new SaveResult.Stored(List.of(choice.pack()), 0, 1, List.of());
        });
    }
}
