package com.jitrace.app.goods.serial.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Opens the stored texts of serials. Each method works in a session on the brand's database. */
@ApplicationScoped
public class SerialTextReader {
    private static final String KEY_KIND = "serial key";
    private static final int BRANDS_MAX = 1_000;
    private static final int BLOCKS_MAX = 500;
    private static final Duration KEPT_UNUSED = Duration.ofMinutes(10);

    private record BlockName(String anchor, int number) {}

    private final Cache<OrganisationId, SerialCipher> secrets = Caffeine.newBuilder()
            .maximumSize(BRANDS_MAX)
            .expireAfterAccess(KEPT_UNUSED)
            .build();
    private final Cache<BlockName, List<SerialRow>> blocks = Caffeine.newBuilder()
            .maximumSize(BLOCKS_MAX)
            .expireAfterAccess(KEPT_UNUSED)
            .executor(Runnable::run)
            .build();
    private final Keyring keyring;
    private final SerialTextRepository serialTextRepository;

    @Inject
    SerialTextReader(Keyring keyring, SerialTextRepository serialTextRepository) {
        this.keyring = keyring;
        this.serialTextRepository = serialTextRepository;
    }

    /** Commit it before the secret is read, so that none is cached that is rolled back. */
    public boolean createSecret(OrganisationId brand) {
        serialTextRepository.addKeyIfAbsent(keyring.wrapSecret(brand, KEY_KIND, "", keyring.newKey()));
        return true;
    }

    /** Empty for a brand that never adopted a serial. */
    public Optional<SerialCipher> secret(OrganisationId brand) {
        return Optional.ofNullable(secrets.getIfPresent(brand))
                .or(() -> serialTextRepository.wrappedKey().map(wrapped -> {
                    SerialCipher secret = new SerialCipher(keyring.unwrapSecret(brand, KEY_KIND, "", wrapped));
                    secrets.put(brand, secret);
                    return secret;
                }));
    }

    public List<SerialRow> block(OrganisationId brand, SerialAdoption adoption, int number) {
        return blocks.get(
                new BlockName(adoption.anchor(), number),
                name -> Objects.requireNonNull(
                        blocks(brand, adoption, number, 1).get(number)));
    }

    /** By their numbers. */
    public NavigableMap<Integer, List<SerialRow>> blocks(
            OrganisationId brand, SerialAdoption adoption, int first, int blocksMax) {
        SerialCipher secret = secret(brand).orElseThrow();
        NavigableMap<Integer, List<SerialRow>> all = new TreeMap<>();
        serialTextRepository
                .blocks(adoption.ref(), first, blocksMax)
                .forEach(block -> all.put(block.getKey(), secret.open(adoption, block.getKey(), block.getValue())));
        return all;
    }

    public SerialRow ofItem(OrganisationId brand, SerialAdoption adoption, int index) {
        return block(brand, adoption, index / SerialCipher.BLOCK_SERIALS).get(index % SerialCipher.BLOCK_SERIALS);
    }

    void remember(SerialCipher secret, SerialAdoption adoption, int number, byte[] sealed) {
        blocks.put(new BlockName(adoption.anchor(), number), secret.open(adoption, number, sealed));
    }
}
