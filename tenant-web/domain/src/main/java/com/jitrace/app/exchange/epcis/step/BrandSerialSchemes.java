package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.goods.adoption.AdoptedBatchQueries;
import com.jitrace.app.goods.adoption.SerialAdoptionPermit;
import com.jitrace.app.goods.adoption.SerialAdoptionPermitRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How the sender's brands number their goods.
 *
 * @param permits by GTIN
 * @param adopting the GTINs that have a permit or adopted serials
 * @param prefixes the brands' GS1 company prefixes
 */
record BrandSerialSchemes(Map<String, SerialAdoptionPermit> permits, Set<String> adopting, Set<String> prefixes) {
    static BrandSerialSchemes read(
            AdoptedBatchQueries adoptedBatchQueries,
            SerialAdoptionPermitRepository serialAdoptionPermitRepository,
            Databases databases,
            List<Organisation> brands) {
        BrandSerialSchemes all = new BrandSerialSchemes(new HashMap<>(), new HashSet<>(), new HashSet<>());
        for (Organisation brand : brands) {
            databases
                    .readOnly(brand.id(), serialAdoptionPermitRepository::all)
                    .forEach(permit -> all.permits.put(permit.gtin(), permit));
            all.adopting.addAll(databases.readOnly(brand.id(), adoptedBatchQueries::gtins));
            all.prefixes.addAll(List.of(brand.prefixes().split(" ", -1)));
        }
        all.adopting.addAll(all.permits.keySet());
        all.prefixes.remove("");
        return all;
    }

    /** @param key a GTIN or an SSCC, or "" */
    boolean isOfBrand(String key) {
        return prefixes.stream().anyMatch(prefix -> key.startsWith(prefix, 1) || key.startsWith("00" + prefix));
    }
}
