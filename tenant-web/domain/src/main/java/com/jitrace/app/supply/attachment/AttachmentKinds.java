package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.spi.packfile.FileKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of files that a brand takes: those of its rules, and always one for a part's certificate. */
public record AttachmentKinds(List<FileKind> declared) {
    /** The kind of the certificate in a part's record, and of one that comes later if the rules declare none for it. */
    public static final String CERTIFICATE = "certificate";

    /** The ids of those that take new files. */
    public List<String> open() {
        List<String> ids = new ArrayList<>(declared.stream()
                .filter(kind -> !kind.closed())
                .map(FileKind::id)
                .toList());
        if (declared.stream()
                .noneMatch(kind -> kind.id().equals(CERTIFICATE) || (kind.certificate() && !kind.closed()))) {
            ids.add(CERTIFICATE);
        }
        return ids;
    }

    /** A supplier must not publish on the brand's pages, or satisfy the brand's own checks, unless the brand says so. */
    AttachmentKinds forSuppliers() {
        return new AttachmentKinds(declared.stream()
                .map(kind ->
                        kind.bySuppliers() || kind.certificate() || kind.id().equals(CERTIFICATE)
                                ? kind
                                : kind.asClosed())
                .toList());
    }

    String openLabels(Language language) {
        return open().stream().map(id -> label(id).in(language)).collect(Collectors.joining(", "));
    }

    public BilingualText label(String id) {
        return declared.stream()
                .filter(kind -> kind.id().equals(id))
                .findFirst()
                .map(kind -> BilingualText.by(language -> kind.label().in(language.locale())))
                .orElseGet(
                        () -> id.equals(CERTIFICATE) ? BilingualText.of("part.conformity") : new BilingualText(id, id));
    }

    /** The open kind with this id, or else the only one with this label. */
    Optional<String> find(String typed) {
        if (open().contains(typed)) {
            return Optional.of(typed);
        }
        List<String> fitting = open().stream()
                .filter(id -> Stream.of(id, label(id).english(), label(id).chinese())
                        .anyMatch(name -> LotRepository.tidy(name).equalsIgnoreCase(LotRepository.tidy(typed))))
                .toList();
        return fitting.size() == 1 ? Optional.of(fitting.getFirst()) : Optional.empty();
    }

    /** The kinds that rules see for a file of this kind. */
    Stream<String> countedAs(String id) {
        return Stream.concat(
                Stream.of(id),
                declared.stream()
                        .filter(kind -> kind.certificate() && id.equals(CERTIFICATE))
                        .map(FileKind::id));
    }
}
