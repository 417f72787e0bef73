package com.jitrace.app.goods.packing;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Duration;

/** Leaves out the SSCCs that a brand may have been given in a time of which a restore knows nothing. */
@ApplicationScoped
public class SsccSkipper {
    private static final long NUMBERS_AT_ONCE_MAX = 10_000;
    private static final long NUMBERS_PER_SECOND_MAX = 10;

    /** A long prefix leaves few numbers, and a restore must not use them up. */
    private static final long PARTS_OF_THE_REST = 10;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final SsccSerialRepository ssccSerialRepository;

    @Inject
    SsccSkipper(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            SsccSerialRepository ssccSerialRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.ssccSerialRepository = ssccSerialRepository;
    }

    public void skip(OrganisationId brand, Duration unknown) {
        organisationDirectory
                .find(brand)
                .flatMap(found -> SsccService.shortestPrefix(found.prefixes()))
                .ifPresent(prefix -> databases.inTransaction(brand, () -> {
                    SsccCounter counter = ssccSerialRepository.lockOrCreate(prefix);
                    long all =
                            BigInteger.TEN.pow(SsccService.serialDigits(prefix)).longValueExact();
                    counter.skip(Math.min(
                            NUMBERS_AT_ONCE_MAX + NUMBERS_PER_SECOND_MAX * Math.max(0, unknown.toSeconds()),
                            counter.numbersLeftOf(all) / PARTS_OF_THE_REST));
                    return true;
                }));
    }
}
