package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates SSCCs for the cases and pallets of a brand with a GS1 company prefix: extension digit, prefix, serial number, check digit. Each number is
 * given out once.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class SsccService {
    private static final String EXTENSION = "0";
    private static final int SERIAL_AND_PREFIX_DIGITS = Sscc.DIGITS - 2;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final CurrentUser user;
    private final PartnershipService partnershipService;
    private final SsccSerialRepository ssccSerialRepository;
    private final UnitLabelRepository unitLabelRepository;

    @Inject
    SsccService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            CurrentUser user,
            PartnershipService partnershipService,
            SsccSerialRepository ssccSerialRepository,
            UnitLabelRepository unitLabelRepository) {
        this.partnershipService = partnershipService;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.user = user;
        this.ssccSerialRepository = ssccSerialRepository;
        this.unitLabelRepository = unitLabelRepository;
    }

    /** Whether this brand has a GS1 company prefix. */
    public boolean isPossible() {
        return prefix(user.required().organisation()).isPresent();
    }

    /** Whether it or a brand for which it packs has one. */
    boolean isPossibleForAnyBrand() {
        return partnershipService.lasting(user.required().organisation()).stream()
                .anyMatch(party -> prefix(party.tenant()).isPresent());
    }

    /** The next number that no unit has; it is not given out again. Empty without a prefix, or when all numbers are used. */
    public Optional<Sscc> next() {
        return nextOf(user.required().organisation(), 1).stream().findFirst();
    }

    /** The next numbers of a brand for which this organisation packs, in one transaction; fewer when they are used up, and none without a prefix. */
    public List<Sscc> nextOf(OrganisationId brand, int count) {
        return partnershipService
                .lasting(user.required().organisation(), brand)
                .flatMap(party -> prefix(brand))
                .map(prefix -> databases.inTransaction(
                        brand,
                        () -> Stream.generate(() -> next(prefix))
                                .limit(count)
                                .flatMap(Optional::stream)
                                .toList()))
                .orElse(List.of());
    }

    private Optional<Sscc> next(String prefix) {
        SsccCounter serial = ssccSerialRepository.lockOrCreate(prefix);
        int digits = serialDigits(prefix);
        String number = String.valueOf(serial.take());
        while (number.length() <= digits) {
            Sscc sscc = Sscc.withCheck(EXTENSION + prefix + "0".repeat(digits - number.length()) + number);
            if (unitLabelRepository.isSsccFree(sscc)) {
                return Optional.of(sscc);
            }
            number = String.valueOf(serial.take());
        }
        return Optional.empty();
    }

    static int serialDigits(String prefix) {
        return SERIAL_AND_PREFIX_DIGITS - prefix.length();
    }

    private Optional<String> prefix(OrganisationId owner) {
        return organisationDirectory.find(owner).flatMap(brand -> shortestPrefix(brand.prefixes()));
    }

    /** It leaves the most serial numbers. */
    static Optional<String> shortestPrefix(String prefixes) {
        return Arrays.stream(prefixes.split(" "))
                .filter(prefix -> !prefix.isBlank())
                .min(Comparator.comparingInt(String::length));
    }
}
