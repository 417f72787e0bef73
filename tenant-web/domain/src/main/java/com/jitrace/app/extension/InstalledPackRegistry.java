package com.jitrace.app.extension;

import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The packs that were accepted at the start. One that cannot describe itself is left out, and is among the {@linkplain IndustryPackRunner#faults faults}. */
@ApplicationScoped
public class InstalledPackRegistry {
    private static final Duration DESCRIBED_WITHIN = Duration.ofSeconds(15);

    private final Map<String, IndustryPack> code = new HashMap<>();
    private final Map<String, PackDescription> descriptions = new TreeMap<>();
    private final IndustryPackRunner industryPackRunner;

    @Inject
    InstalledPackRegistry(@Any Instance<IndustryPack> found, IndustryPackRunner industryPackRunner) {
        this(found.stream().toList(), industryPackRunner, DESCRIBED_WITHIN);
    }

    InstalledPackRegistry(List<IndustryPack> found, IndustryPackRunner industryPackRunner, Duration limit) {
        this.industryPackRunner = industryPackRunner;
        for (IndustryPack pack : found) {
            industryPackRunner
                    .run(pack.getClass().getName(), "id", limit, pack::id)
                    .flatMap(id -> industryPackRunner.run(id, "declarations", limit, () -> PackDescription.read(pack)))
                    .ifPresent(description -> {
                        code.put(description.id(), pack);
                        descriptions.put(description.id(), description);
                    });
        }
    }

    /** By id. */
    public List<PackDescription> all() {
        return List.copyOf(descriptions.values());
    }

    public Optional<PackDescription> find(String id) {
        return Optional.ofNullable(descriptions.get(id));
    }

    /** The pack's fields, steps and simple rules for a brand to copy; empty if it has none or fails. */
    public Optional<PackFile> template(String id) {
        return template(id, DESCRIBED_WITHIN);
    }

    Optional<PackFile> template(String id, Duration limit) {
        return find(id).flatMap(pack ->
                        call(pack, "template", limit, code -> code.template().map(PackFileReader::readTrusted)))
                .flatMap(template -> template);
    }

    /** The only way to a pack's code; empty when it fails. */
    <T> Optional<T> call(PackDescription pack, String method, Duration limit, Function<IndustryPack, T> call) {
        IndustryPack instance = Objects.requireNonNull(code.get(pack.id()));
        return industryPackRunner.run(pack.id(), method, limit, () -> call.apply(instance));
    }
}
