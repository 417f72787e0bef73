package com.jitrace.app.passport.author;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.PassportSubjectFinder;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what an author's texts name: an identifier, or else a serial that is adopted, in a maker's record or in a passport. Serials can be guessed, so a
 * partner finds only items that it has made or held by them, and gets no code.
 */
@ApplicationScoped
class PassportSubjectResolver {
    private static final int SERIALS_PER_QUERY_MAX = 1_000;
    private static final Pattern WITH_GTIN = Pattern.compile("(?:\\(01\\)([0-9]{14}))?\\(21\\)(.+)");

    /** @param gtin or "" */
    private record TypedSerial(String gtin, String serial) {
        static TypedSerial of(String text) {
            Matcher both = WITH_GTIN.matcher(text.strip());
            return both.matches()
                    ? new TypedSerial(Objects.requireNonNullElse(both.group(1), ""), both.group(2))
                    : new TypedSerial("", text.strip());
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PassportSubjectFinder passportSubjectFinder;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final PassportItemBySerialQueries passportItemBySerialQueries;

    @Inject
    PassportSubjectResolver(
            UnitOfWork unitOfWork,
            Databases databases,
            PassportSubjectFinder passportSubjectFinder,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            PassportItemBySerialQueries passportItemBySerialQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.passportSubjectFinder = passportSubjectFinder;
        this.codeLookup = codeLookup;
        this.readModelQueries = readModelQueries;
        this.passportItemBySerialQueries = passportItemBySerialQueries;
    }

    /** Texts that name nothing, or several items, are left out. */
    Map<String, PassportSubject> find(PassportAuthor author, List<String> texts) {
        Map<String, PassportSubject> found =
                subjects(
                        author,
                        texts,
                        text -> ProductIdentifier.read(text)
                                .filter(named -> !named.code().isEmpty()
                                        || !WITH_GTIN.matcher(text).matches())
                                .stream()
                                .toList());
        List<String> others = texts.stream()
                .filter(text -> !text.isBlank() && !found.containsKey(text))
                .toList();
        boolean showsCode = author.isBrand() && texts.size() == 1;
        for (int from = 0; from < others.size(); from += SERIALS_PER_QUERY_MAX) {
            bySerial(author, others.subList(from, Math.min(others.size(), from + SERIALS_PER_QUERY_MAX)))
                    .forEach((text, subject) -> found.put(
                            text,
                            showsCode
                                    ? subject
                                    : subject.namedBy(TypedSerial.of(text).serial())));
        }
        return found;
    }

    private Map<String, PassportSubject> bySerial(PassportAuthor author, List<String> texts) {
        List<String> serials =
                texts.stream().map(text -> TypedSerial.of(text).serial()).toList();
        Map<String, Code> adopted = codeLookup.read(
                unitOfWork.user().organisation(),
                Stream.concat(texts.stream(), serials.stream()).toList());
        Map<String, List<PassportItemBySerialQueries.NumberedItem>> numbered = numbered(author, serials);
        return subjects(author, texts, text -> {
            TypedSerial typed = TypedSerial.of(text);
            Stream<String> printed = Stream.of(text, typed.serial())
                    .filter(one -> !ScannedLabelText.code(one).equals(Optional.ofNullable(adopted.get(one))))
                    .flatMap(one -> Stream.ofNullable(adopted.get(one)))
                    .map(Code::value);
            return Stream.concat(
                            printed,
                            numbered.getOrDefault(typed.serial(), List.of()).stream()
                                    .flatMap(item -> passportSubjectFinder
                                            .code(author.brand(), PassportSubject.itemKey(item.ref(), item.itemIndex()))
                                            .stream()))
                    .distinct()
                    .map(code -> new ProductIdentifier(typed.gtin(), "", code))
                    .toList();
        });
    }

    private Map<String, List<PassportItemBySerialQueries.NumberedItem>> numbered(
            PassportAuthor author, List<String> serials) {
        List<PassportItemBySerialQueries.NumberedItem> recorded =
                unitOfWork.readOnly(() -> passportItemBySerialQueries.partsWithSerials(serials));
        List<PassportItemBySerialQueries.NumberedItem> described = databases.readOnly(
                author.brand(),
                () -> passportItemBySerialQueries.passportsWithSerials(serials).stream()
                        .filter(item -> author.isBrand()
                                || readModelQueries.concerns(
                                        item.ref(),
                                        new IndexSpan(item.itemIndex(), item.itemIndex()),
                                        author.publisher().partner()))
                        .toList());
        return Stream.concat(recorded.stream(), described.stream())
                .collect(Collectors.groupingBy(PassportItemBySerialQueries.NumberedItem::serial));
    }

    private Map<String, PassportSubject> subjects(
            PassportAuthor author, List<String> texts, Function<String, List<ProductIdentifier>> meanings) {
        Map<String, List<ProductIdentifier>> meant =
                texts.stream().distinct().collect(Collectors.toMap(text -> text, meanings));
        Map<ProductIdentifier, PassportSubject> known = passportSubjectFinder.findAll(
                author.brand(), meant.values().stream().flatMap(List::stream).toList());
        Map<String, PassportSubject> found = new HashMap<>();
        meant.forEach((text, identifiers) -> {
            List<PassportSubject> covered = identifiers.stream()
                    .flatMap(one -> Stream.ofNullable(known.get(one)))
                    .filter(author::covers)
                    .toList();
            if (covered.size() == 1) {
                found.put(text, covered.getFirst());
            }
        });
        return found;
    }
}
