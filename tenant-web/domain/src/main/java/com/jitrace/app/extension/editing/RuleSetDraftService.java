package com.jitrace.app.extension.editing;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.InstalledPackRegistry;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.ruleset.PublishedRuleSet;
import com.jitrace.app.extension.ruleset.RuleSetAppliedEvent;
import com.jitrace.app.extension.ruleset.RuleSetDraft;
import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.TextEncoding;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileReader;
import com.jitrace.spi.packfile.PackFileWriter;
import com.jitrace.spi.packfile.RuleDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Changes the signed-in brand's draft. Fields of products and lots need no draft, because they judge nothing. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class RuleSetDraftService {
    public static final int FILE_BYTES_MAX = 256 << 10;

    private final UnitOfWork unitOfWork;
    private final RuleSetRepository ruleSets;
    private final EventPublisher eventPublisher;
    private final InstalledPackRegistry installedPackRegistry;
    private final RuleProductResolver ruleProductResolver;

    @Inject
    RuleSetDraftService(
            UnitOfWork unitOfWork,
            RuleSetRepository ruleSets,
            InstalledPackRegistry installedPackRegistry,
            RuleProductResolver ruleProductResolver,
            EventPublisher eventPublisher) {
        this.eventPublisher = eventPublisher;
        this.ruleProductResolver = ruleProductResolver;
        this.unitOfWork = unitOfWork;
        this.ruleSets = ruleSets;
        this.installedPackRegistry = installedPackRegistry;
    }

    /** A field of products or lots applies at once, unless only the draft has it. */
    public SaveResult saveField(CustomFieldInput input) {
        if (!input.faults().isEmpty()) {
            return new SaveResult.NotStored(input.faults());
        }
        return unitOfWork.inTransaction(() -> {
            RuleSetDraft draft = ruleSets.lockDraft();
            PackFile published = published();
            PackFile edited = draft.getFile().orElse(published);
            boolean known =
                    edited.allFields().stream().anyMatch(field -> field.id().equals(input.id()));
            PackFileEdits.Edited changed = PackFileEdits.field(edited, input);
            if (!input.step().isEmpty() || (known && published.field(input.id()).isEmpty())) {
                return storeDraft(draft, changed, published, false);
            }
            PackFile applied =
                    PackFileEdits.field(published, input.withId(changed.id())).file();
            List<FieldFault> faults = Stream.of(changed.file(), applied)
                    .flatMap(file -> PackFileFaultFinder.of(file, published, false).stream())
                    .distinct()
                    .toList();
            if (!faults.isEmpty()) {
                return new SaveResult.NotStored(faults);
            } else if (ruleSets.hasPending()) {
                return SaveResult.NotStored.of("", "own-rules.pending");
            }
            if (!applied.equals(published)) {
                eventPublisher.publish(new RuleSetAppliedEvent(ruleSets.addWithoutNote(
                        applied, unitOfWork.user().accountId(), Instant.ofEpochMilli(unitOfWork.now()))));
            }
            if (draft.isEmpty() || changed.file().equals(applied)) {
                draft.discard();
            } else {
                draft.replace(changed.file());
            }
            return new SaveResult.Stored(
                    List.of(BrandOwnRulePack.PACK + "." + changed.id()), known ? 0 : 1, known ? 1 : 0, List.of());
        });
    }

    public SaveResult saveStep(PackFileEdits.OwnStepInput input) {
        return change(file -> PackFileEdits.step(file, input), false);
    }

    public SaveResult saveFileKind(PackFileEdits.FileKindInput input) {
        return change(file -> PackFileEdits.fileKind(file, input), false);
    }

    public SaveResult saveRule(PackFileEdits.RuleInput input) {
        return change(file -> PackFileEdits.rule(file, published(), input), false);
    }

    /**
     * A published field, step or kind of file is only closed.
     *
     * @param part {@code rule.ID}, {@code step.ID}, {@code file.ID} or {@code field.ID}
     */
    public SaveResult remove(String part) {
        return change(file -> new PackFileEdits.Edited(PackFileEdits.without(file, part), ""), false);
    }

    /** The installed packs that have a template. */
    public List<PackDescription> templates() {
        return installedPackRegistry.all().stream()
                .filter(pack -> installedPackRegistry.template(pack.id()).isPresent())
                .toList();
    }

    /** Adds the fields, steps and rules of an installed pack's template. Those with an id that the brand has stay as they are. */
    public SaveResult copyTemplate(String pack) {
        return installedPackRegistry
                .template(pack)
                .map(template ->
                        change(file -> new PackFileEdits.Edited(PackFileEdits.adding(file, template), ""), false))
                .orElseGet(() -> SaveResult.NotStored.of("pack", "own-rules.no-template", pack));
    }

    /** Replaces the draft. */
    public SaveResult importFile(byte[] json) {
        if (json.length > FILE_BYTES_MAX) {
            return SaveResult.NotStored.of("", "own-rules.too-large", FILE_BYTES_MAX >> 10);
        }
        String text = new String(json, TextEncoding.unicodeOf(json)).replaceFirst("^\uFEFF", "");
        if (text.contains("\uFFFD")) {
            return SaveResult.NotStored.of("", "own-rules.not-unicode");
        }
        return switch (PackFileReader.read(text)) {
            case PackFileReader.NotRead refused ->
                new SaveResult.NotStored(List.of(PackFileFaultFinder.ofImport(refused.fault())));
            case PackFileReader.Read read -> change(file -> new PackFileEdits.Edited(read.file(), ""), true);
        };
    }

    public void discard() {
        unitOfWork.inTransaction(() -> {
            ruleSets.lockDraft().discard();
            return true;
        });
    }

    private SaveResult change(Function<PackFile, PackFileEdits.Edited> edit, boolean imported) {
        return unitOfWork.inTransaction(() -> {
            RuleSetDraft draft = ruleSets.lockDraft();
            PackFile published = published();
            return storeDraft(draft, edit.apply(draft.getFile().orElse(published)), published, imported);
        });
    }

    private SaveResult storeDraft(
            RuleSetDraft draft, PackFileEdits.Edited edited, PackFile published, boolean imported) {
        PackFile file = ruleProductResolver.withGtins(PackFileEdits.keepingClosed(edited.file(), published));
        List<RuleDefinition> stored = draft.getFile().orElse(published).rules();
        Optional<String> unknownProduct = file.rules().stream()
                .filter(rule -> !stored.contains(rule))
                .flatMap(rule -> ruleProductResolver.unknownNames(rule).stream())
                .findFirst();
        if (unknownProduct.isPresent()) {
            return SaveResult.NotStored.of("", "own-rules.unknown-product", unknownProduct.get());
        }
        List<FieldFault> faults = PackFileFaultFinder.of(file, published, imported);
        if (!faults.isEmpty()) {
            return new SaveResult.NotStored(faults);
        } else if (PackFileWriter.write(file).getBytes(StandardCharsets.UTF_8).length > FILE_BYTES_MAX) {
            return SaveResult.NotStored.of("", "own-rules.too-large", FILE_BYTES_MAX >> 10);
        }
        if (file.equals(published)) {
            draft.discard();
        } else {
            draft.replace(file);
        }
        return new SaveResult.Stored(edited.id().isEmpty() ? List.of() : List.of(edited.id()), 0, 1, List.of());
    }

    private PackFile published() {
        return ruleSets.newest().map(PublishedRuleSet::getFile).orElse(PackFile.EMPTY);
    }
}
