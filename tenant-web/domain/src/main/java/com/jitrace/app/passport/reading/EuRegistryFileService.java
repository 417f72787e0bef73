package com.jitrace.app.passport.reading;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.passport.format.DppJson;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes the file with which a brand registers passports in the EU's registry. The caller names the items, so no code leaves that it did not have. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class EuRegistryFileService {
    /** The registry's limit for one file. */
    private static final int PASSPORTS_MAX = 100;

    public sealed interface RegistryOutcome {}

    public record RegistryFile(JsonArray entries) implements RegistryOutcome {}

    public record NoRegistryFile(List<FieldFault> faults) implements RegistryOutcome {}

    private final CurrentUser user;
    private final PublicPassportService publicPassportService;
    private final BaseUrl base;

    @Inject
    EuRegistryFileService(CurrentUser user, PublicPassportService publicPassportService, BaseUrl base) {
        this.user = user;
        this.publicPassportService = publicPassportService;
        this.base = base;
    }

    /** Whether this installation's addresses are of the kind that the registry takes. */
    public boolean hasHttps() {
        return base.value().startsWith("https:");
    }

    public RegistryOutcome make(List<String> identifiers) {
        if (identifiers.isEmpty() || identifiers.size() > PASSPORTS_MAX) {
            return new NoRegistryFile(List.of(FieldFault.of("subjects", "passports.registry-count", PASSPORTS_MAX)));
        }
        Set<JsonObject> entries = new LinkedHashSet<>();
        List<FieldFault> faults = new ArrayList<>();
        for (String identifier : identifiers) {
            Optional<DppJson> passport = active(identifier);
            if (passport.isEmpty()) {
                faults.add(FieldFault.of("subjects", "passports.registry-none", identifier));
            } else if (passport.get().operator().isEmpty()) {
                faults.add(FieldFault.of("subjects", "passports.registry-operator", identifier));
            } else {
                entries.add(passport.get().registryEntry());
            }
        }
        return faults.isEmpty() ? new RegistryFile(JsonFactory.array(entries).build()) : new NoRegistryFile(faults);
    }

    private Optional<DppJson> active(String identifier) {
        return publicPassportService.read(identifier, PublicPassportService.NEWEST, "")
                                instanceof PassportReadResult.Shown shown
                        && shown.passport()
                                .subject()
                                .brand()
                                .equals(user.required().organisation())
                        && !shown.passport().archived()
                ? Optional.of(new DppJson(shown.passport(), base))
                : Optional.empty();
    }
}
