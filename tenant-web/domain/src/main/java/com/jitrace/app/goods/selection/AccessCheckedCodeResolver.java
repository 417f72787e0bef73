package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads codes as one organisation may see them. Goods of brands for which it does not work give the same answer as codes that do not exist, so that
 * an organisation cannot learn about other brands by recording events.
 */
@ApplicationScoped
public class AccessCheckedCodeResolver {
    private final CodeLookup codeLookup;
    private final OrganisationDirectory organisationDirectory;
    private final UnitLabelRepository unitLabelRepository;
    private final Databases databases;

    @Inject
    AccessCheckedCodeResolver(
            CodeLookup codeLookup,
            OrganisationDirectory organisationDirectory,
            UnitLabelRepository unitLabelRepository,
            Databases databases) {
        this.databases = databases;
        this.unitLabelRepository = unitLabelRepository;
        this.codeLookup = codeLookup;
        this.organisationDirectory = organisationDirectory;
    }

    /** The items of these codes; codes that do not exist or that this organisation may not see are left out. */
    public Map<Code, IssuedItem> locate(OrganisationId self, Collection<Code> codes) {
        Map<OrganisationId, Boolean> brands = new HashMap<>();
        Map<Code, IssuedItem> visibleCodes = new LinkedHashMap<>(codeLookup.locate(codes));
        visibleCodes.values().removeIf(item -> !brands.computeIfAbsent(item.brand(), brand -> worksFor(self, brand)));
        return visibleCodes;
    }

    /** See {@link CodeLookup#read(OrganisationId, Collection)}. */
    public Map<String, Code> read(OrganisationId self, Collection<String> texts) {
        return codeLookup.read(self, texts);
    }

    /** The texts that only a look-up understands, in plain form: an adopted serial as its item's code, and a case's own number, or its GTIN and serial, as its unit's id. */
    public Map<String, String> translate(OrganisationId self, Collection<String> texts) {
        Map<String, String> plain = new HashMap<>();
        Map<String, Code> codes = read(self, texts);
        List<String> others = new ArrayList<>();
        for (String text : texts) {
            Code code = codes.get(text);
            if (code != null
                    && !text.contains(code.value())
                    && !ScannedLabelText.code(text).equals(Optional.of(code))) {
                plain.put(text, code.value());
            } else if ((code == null
                            || (text.length() > Code.LENGTH
                                    && codeLookup.issuer(code).isEmpty()))
                    && ScannedLabelText.printed(text)
                            .filter(PrintedSerial::hasGtin)
                            .isPresent()) {
                others.add(text);
            } else if (code == null && UnitNumber.isOwn(text)) {
                others.add(text);
            }
        }
        if (!others.isEmpty()) {
            plain.putAll(databases.readOnly(self, () -> unitLabelRepository.units(others)));
        }
        return plain;
    }

    /** See {@link CodeLookup#ambiguous}. */
    public Set<String> ambiguous(OrganisationId self, List<String> texts) {
        return codeLookup.ambiguous(self, texts);
    }

    /** These refusals of texts that named no item, with the true reason for those that fit several. */
    public List<MovementRefusal> explained(OrganisationId self, List<MovementRefusal> unread) {
        Set<String> ambiguous =
                ambiguous(self, unread.stream().map(MovementRefusal::subject).toList());
        return unread.stream()
                .map(one -> ambiguous.contains(one.subject())
                        ? new MovementRefusal(one.subject(), "capture.ambiguous")
                        : one)
                .toList();
    }

    /** See {@link CodeLookup#label}. */
    public String label(Code code) {
        return codeLookup.label(code);
    }

    /** A batch, if this organisation works for its brand. */
    public Optional<IssuedBatch> findBatch(OrganisationId self, BatchRef ref) {
        return codeLookup.findBatch(ref).filter(item -> worksFor(self, item.brand()));
    }

    /** Visible codes that differ from a mistyped one by one typing error. */
    public List<Code> nearest(OrganisationId self, String mistyped) {
        return List.copyOf(locate(self, codeLookup.nearest(mistyped)).keySet());
    }

    private boolean worksFor(OrganisationId self, OrganisationId brand) {
        return organisationDirectory
                .findParty(self, brand, PartyScope.NOT_DECLINED)
                .isPresent();
    }
}
