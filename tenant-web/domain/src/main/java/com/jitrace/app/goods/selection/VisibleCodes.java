package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads codes as one organisation may see them. Goods of brands for which it does not work give the same answer as codes that do not exist, so that
 * an organisation cannot learn about other brands by recording events.
 */
@ApplicationScoped
public class VisibleCodes {
    private final CodeLookup codeLookup;
    private final Organisations organisations;

    @Inject
    VisibleCodes(CodeLookup codeLookup, Organisations organisations) {
        this.codeLookup = codeLookup;
        this.organisations = organisations;
    }

    /** The items of these codes; codes that do not exist or that this organisation may not see are left out. */
    public Map<Code, IssuedItem> locate(OrganisationId self, Collection<Code> codes) {
        Map<OrganisationId, Boolean> brands = new HashMap<>();
        Map<Code, IssuedItem> visibleCodes = new LinkedHashMap<>(codeLookup.locate(codes));
        visibleCodes.values().removeIf(item -> !brands.computeIfAbsent(item.brand(), brand -> worksFor(self, brand)));
        return visibleCodes;
    }

    /** A batch, if this organisation works for its brand. */
    public Optional<IssuedBatch> findBatch(OrganisationId self, String ref) {
        return codeLookup.findBatch(ref).filter(item -> worksFor(self, item.brand()));
    }

    /** Visible codes that differ from a mistyped one by one typing error. */
    public List<Code> nearest(OrganisationId self, String mistyped) {
        return List.copyOf(locate(self, codeLookup.nearest(mistyped)).keySet());
    }

    private boolean worksFor(OrganisationId self, OrganisationId brand) {
        return organisations.findParty(self, brand).isPresent();
    }
}
