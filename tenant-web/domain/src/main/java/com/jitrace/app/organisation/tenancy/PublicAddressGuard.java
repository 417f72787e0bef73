package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Refuses a start under another public address, unless the operator moves on purpose. Labels name the address, and browsers tie owners' keys to it. */
@ApplicationScoped
public class PublicAddressGuard {
    private final Databases databases;
    private final PublicAddressRepository publicAddressRepository;

    @Inject
    PublicAddressGuard(Databases databases, PublicAddressRepository publicAddressRepository) {
        this.databases = databases;
        this.publicAddressRepository = publicAddressRepository;
    }

    /**
     * Stores the first public address, and each that the operator moves to. Throws {@link StartRefusedException} for any other.
     *
     * @param address empty if the installation is reached only on this machine
     * @param movedFrom the earlier address, with which the operator confirms a move
     */
    public void check(Optional<String> address, Optional<String> movedFrom) {
        String wanted = address.orElse("");
        databases.inControlTransaction(() -> {
            String stored = publicAddressRepository.lock();
            if (!stored.isEmpty()
                    && !stored.equalsIgnoreCase(wanted)
                    && !stored.equalsIgnoreCase(movedFrom.orElse(""))) {
                throw new StartRefusedException("Printed labels and owners' keys belong to " + stored
                        + ": set JITRACE_BASE_URL to that address, or confirm the move with JITRACE_MOVED_FROM="
                        + stored);
            }
            publicAddressRepository.store(wanted);
            return true;
        });
    }
}
