package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.logging.Logger;

/** Stores owners' encrypted lists. A backup's name is also its access secret, so only the name's hash is stored. */
@ApplicationScoped
public class OwnerBackupService {
    public static final int CONTENT_CHARACTERS_MAX = 64 << 10;

    /** The quota is 32 GiB. Each of the 65,536 beginnings of a hash has its share, so that a write adds up a few hundred rows at most. */
    static final int SHARE_CHARACTERS_MAX = 512 << 10;

    static final int SHARE_DIGITS = 4;

    private static final Duration USE_NOTED_EACH = Duration.ofDays(1);
    private static final Logger LOG = Logger.getLogger(OwnerBackupService.class.getName());

    public enum Outcome {
        STORED,
        MALFORMED,
        FULL
    }

    private final Databases databases;
    private final Clock clock;
    private final OwnerListBackupRepository ownerListBackupRepository;

    @Inject
    OwnerBackupService(Databases databases, Clock clock, OwnerListBackupRepository ownerListBackupRepository) {
        this.databases = databases;
        this.clock = clock;
        this.ownerListBackupRepository = ownerListBackupRepository;
    }

    public Optional<String> read(String name) {
        return databases.inControlTransaction(() -> {
            Optional<String> content = ownerListBackupRepository.find(hash(name));
            if (content.isPresent()) {
                ownerListBackupRepository.markUsed(
                        hash(name), clock.millis(), clock.millis() - USE_NOTED_EACH.toMillis());
            }
            return content;
        });
    }

    /** Replaces the content; "" removes the shelf. The name has 64 hex digits, and the content is base64. */
    public Outcome write(String name, String content) {
        if (!name.matches("[0-9a-f]{64}")
                || content.length() > CONTENT_CHARACTERS_MAX
                || !content.matches("[A-Za-z0-9+/=]*")) {
            return Outcome.MALFORMED;
        }

        return databases.inControlTransaction(() -> {
            if (!hasRoom(hash(name), content.length())) {
                LOG.warning("an owner's list was not stored: the quota of the table owner_shelf is used up");
                return Outcome.FULL;
            }
            ownerListBackupRepository.storeOrDelete(hash(name), content, clock.millis());
            return Outcome.STORED;
        });
    }

    /** A list that does not grow always has room. */
    private boolean hasRoom(String hash, int characters) {
        long growth = characters - ownerListBackupRepository.sizeOfList(hash);
        return growth <= 0
                || ownerListBackupRepository.sizeOfShare(hash.substring(0, SHARE_DIGITS)) + growth
                        <= SHARE_CHARACTERS_MAX;
    }

    static String hash(String name) {
        return Hash.over(name.getBytes(StandardCharsets.UTF_8)).hex();
    }
}
