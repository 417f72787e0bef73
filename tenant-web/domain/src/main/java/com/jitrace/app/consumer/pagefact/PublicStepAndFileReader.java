package com.jitrace.app.consumer.pagefact;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.goods.context.RecordedStepReader;
import com.jitrace.app.goods.media.MediaFileQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.attachment.FileAttachment;
import com.jitrace.app.supply.attachment.ItemAttachedFileReader;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.FieldDefinition;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what the rules in force show of an item's steps and files, in the caller's transaction on its brand's database. */
@Dependent
public class PublicStepAndFileReader {
    /** Of one kind, the newest. */
    static final int FILES_MAX = 6;

    private final RecordedStepReader recordedStepReader;
    private final MediaFileQueries mediaFileQueries;
    private final ItemAttachedFileReader itemAttachedFileReader;

    @Inject
    PublicStepAndFileReader(
            RecordedStepReader recordedStepReader,
            MediaFileQueries mediaFileQueries,
            ItemAttachedFileReader itemAttachedFileReader) {
        this.recordedStepReader = recordedStepReader;
        this.mediaFileQueries = mediaFileQueries;
        this.itemAttachedFileReader = itemAttachedFileReader;
    }

    /** In the order of the rules' {@code page}. A brand that lists no such fact costs no statement. */
    public List<PublishedItemFact> of(BrandOwnRulePack rules, BatchRef ref, int index) {
        List<Fact> listed = listed(rules).toList();
        if (listed.isEmpty()) {
            return List.of();
        }
        RecordedStepReader.RecordedSteps steps = recordedStepReader.read(ref, index);
        List<FileAttachment> attachments = listed.stream().anyMatch(fact -> fact.scope() == Fact.Scope.FILE)
                ? itemAttachedFileReader.provable(ref, index, steps.lot())
                : List.of();
        String folder = "/media/" + ref + "/" + index + "/";
        return listed.stream()
                .flatMap(fact -> fact.scope() == Fact.Scope.FILE
                        ? attachments.stream()
                                .filter(one -> one.kind().equals(fact.key()))
                                .limit(FILES_MAX)
                                .flatMap(one -> attached(rules, fact, one, folder).stream())
                        : rules
                                .file()
                                .step(fact.step())
                                .flatMap(steps::last)
                                .flatMap(step -> ofStep(rules, fact, step, folder))
                                .stream())
                .toList();
    }

    /** Whether consumers may know which of the brand's own steps this is. */
    public static boolean showsStep(BrandOwnRulePack rules, String name) {
        return listed(rules)
                .anyMatch(fact -> rules.description().qualified(fact.step()).equals(name));
    }

    private static Stream<Fact> listed(BrandOwnRulePack rules) {
        return rules.file().page().stream()
                .flatMap(name -> rules.pack().facts().find(name).stream())
                .filter(fact -> fact.scope() == Fact.Scope.FILE || fact.scope() == Fact.Scope.LAST);
    }

    private Optional<PublishedItemFact> attached(
            BrandOwnRulePack rules, Fact fact, FileAttachment attachment, String folder) {
        return file(attachment.file(), folder, itemAttachedFileReader.isOfOneItem(attachment))
                .map(file -> new PublishedItemFact(
                        rules,
                        fact,
                        attachment.file(),
                        attachment.leafIndex(),
                        List.of(attachment.document().toString()),
                        Optional.of(file)));
    }

    private Optional<PublishedItemFact> ofStep(
            BrandOwnRulePack rules, Fact fact, RecordedStepReader.RecordedStep step, String folder) {
        ItemJourneyStep event = step.event();
        boolean isFile = fact.field().filter(FieldDefinition::file).isPresent();
        return step.values()
                .flatMap(sealedStep -> sealedStep
                        .value(rules.description().qualified(fact.key()))
                        .map(value -> new PublishedItemFact(
                                rules,
                                fact,
                                value.text("value"),
                                event.leafIndex(),
                                List.of(sealedStep.list().toString(), value.toString()),
                                isFile ? file(value.text("value"), folder, false) : Optional.empty()))
                        .filter(found -> found.file().isPresent() == isFile));
    }

    private Optional<PublishedItemFact.File> file(String hash, String folder, boolean isOfOneItem) {
        return Optional.ofNullable(mediaFileQueries.findAll(List.of(hash)).get(hash))
                .map(file -> new PublishedItemFact.File(
                        file.kind(),
                        file.bytes(),
                        folder + hash + "." + file.kind().ending(),
                        isOfOneItem));
    }
}
