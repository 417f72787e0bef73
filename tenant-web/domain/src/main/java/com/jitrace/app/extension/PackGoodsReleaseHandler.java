package com.jitrace.app.extension;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Frees the goods with a pack's steps from its stops, after a second administrator has approved that. */
@ApplicationScoped
class PackGoodsReleaseHandler implements ApprovalHandler {

    static final String KIND = "pack.release";
    static final String PACK = "pack";

    private final BrandPackSettingsRepository brandPackSettingsRepository;
    private final SecurityLog log;

    @Inject
    PackGoodsReleaseHandler(BrandPackSettingsRepository brandPackSettingsRepository, SecurityLog log) {
        this.brandPackSettingsRepository = brandPackSettingsRepository;
        this.log = log;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        String pack = request.content().text(PACK);
        if (brandPackSettingsRepository.all().stream()
                .anyMatch(choice -> choice.pack().equals(pack) && choice.enabled())) {
            return new Hindered("packs.release-needs-off", List.of());
        }
        brandPackSettingsRepository.releaseGoods(pack);
        log.recordInTransaction(decider, SecurityEvent.Kind.PACK_GOODS_RELEASED, pack);
        return new Executed("pack:" + pack);
    }
}
