package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.random.RandomGenerator;

/** Makes the ids of new rows, units and batches. */
@ApplicationScoped
public class IdGenerator {
    private final RandomGenerator random;

    @Inject
    IdGenerator(RandomGenerator random) {
        this.random = random;
    }

    /** 32 random hex digits. */
    public String next() {
        return OrganisationId.random(random).value();
    }
}
