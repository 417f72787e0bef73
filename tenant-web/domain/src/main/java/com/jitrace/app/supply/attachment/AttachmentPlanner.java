package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.media.MediaFile;
import com.jitrace.app.goods.media.MediaFileQueries;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks requests to attach files, and stores nothing. Call it outside transactions. */
@ApplicationScoped
class AttachmentPlanner {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final AttachmentSubjectReader attachmentSubjectReader;
    private final ChainRulesVersion rules;
    private final MediaFileQueries mediaFileQueries;
    private final AttachmentRepository attachmentRepository;

    @Inject
    AttachmentPlanner(
            UnitOfWork unitOfWork,
            Databases databases,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            AttachmentSubjectReader attachmentSubjectReader,
            ChainRulesVersion rules,
            MediaFileQueries mediaFileQueries,
            AttachmentRepository attachmentRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.attachmentSubjectReader = attachmentSubjectReader;
        this.rules = rules;
        this.mediaFileQueries = mediaFileQueries;
        this.attachmentRepository = attachmentRepository;
    }

    AttachmentPlan plan(AttachmentTargetBrand scope, List<AttachmentRequest> requests) {
        if (!rules.haveNotes()) {
            return new AttachmentPlan(scope, List.of(), List.of(FieldFault.of("", "attachment.chain-too-old")));
        }
        Map<String, IssuedItem> items = items(requests);
        Set<String> uploaded = unitOfWork.inTransaction(() ->
                mediaFileQueries
                        .findAll(requests.stream().map(AttachmentRequest::file).toList())
                        .values()
                        .stream()
                        .filter(file -> !file.kind().isVideo())
                        .map(MediaFile::hash)
                        .collect(Collectors.toSet()));
        return databases.readOnly(scope.brand(), () -> {
            AttachmentSubjectFinder finder = new AttachmentSubjectFinder(scope, items, attachmentSubjectReader);
            List<FileAttachment> known = attachmentRepository.ofFiles(uploaded);
            // only the brand may bring back what it withdrew
            Map<List<String>, Set<AttachmentSubject>> barred = scope.isOwn() ? Map.of() : withdrawn(scope, known);
            Set<List<Object>> attached = known.stream()
                    .filter(one -> one.withdrawnAt() == 0)
                    .map(one -> List.<Object>of(one.kind(), one.file(), one.subject()))
                    .collect(Collectors.toCollection(HashSet::new));
            List<AttachmentPlan.Draft> drafts = new ArrayList<>();
            List<FieldFault> faults = new ArrayList<>();
            for (AttachmentRequest request : requests) {
                try {
                    String kind = kind(scope.kinds(), request.kind());
                    if (!uploaded.contains(request.file())) {
                        throw new AttachmentSubjectFinder.NotFound("file", "attachment.not-uploaded");
                    }
                    for (AttachmentSubject subject : finder.find(request)) {
                        List<Object> key = List.of(kind, request.file(), subject);
                        if (!attached.contains(key)
                                && barred.getOrDefault(List.of(request.file(), kind), Set.of()).stream()
                                        .anyMatch(subject::overlaps)) {
                            throw new AttachmentSubjectFinder.NotFound("file", "attachment.brand-withdrew");
                        }
                        drafts.add(new AttachmentPlan.Draft(request, kind, subject, attached.add(key)));
                    }
                } catch (AttachmentSubjectFinder.NotFound e) {
                    faults.add(e.fault().inLine(request.line()));
                }
            }
            return new AttachmentPlan(scope, drafts, faults);
        });
    }

    AttachmentPlan planCertificates(AttachmentTargetBrand own, List<AttachmentService.LateCertificate> certificates) {
        if (!rules.haveNotes()) {
            return new AttachmentPlan(own, List.of(), List.of(FieldFault.of("", "attachment.chain-too-old")));
        }
        return new AttachmentPlan(
                own,
                certificates.stream()
                        .map(one -> new AttachmentPlan.Draft(
                                new AttachmentRequest(
                                        0,
                                        AttachmentKinds.CERTIFICATE,
                                        one.file(),
                                        one.name(),
                                        List.of(),
                                        "",
                                        "",
                                        "",
                                        ""),
                                AttachmentKinds.CERTIFICATE,
                                new AttachmentSubject.Items(
                                        one.record().ref(),
                                        one.record().first(),
                                        one.record().last()),
                                true))
                        .toList(),
                List.of());
    }

    /** The goods from which each of these files is withdrawn, by the file and each kind as which it counted. */
    private Map<List<String>, Set<AttachmentSubject>> withdrawn(
            AttachmentTargetBrand scope, List<FileAttachment> known) {
        Map<List<String>, Set<AttachmentSubject>> goods = new HashMap<>();
        for (FileAttachment one : known) {
            if (one.withdrawnAt() > 0) {
                Set<AttachmentSubject> subjects = attachmentSubjectReader.goodsOf(one);
                scope.kinds()
                        .countedAs(one.kind())
                        .forEach(kind -> goods.computeIfAbsent(List.of(one.file(), kind), first -> new HashSet<>())
                                .addAll(subjects));
            }
        }
        return goods;
    }

    private static String kind(AttachmentKinds kinds, String typed) throws AttachmentSubjectFinder.NotFound {
        if (typed.isEmpty() && kinds.open().size() == 1) {
            return kinds.open().getFirst();
        }
        return kinds.find(typed)
                .orElseThrow(() -> new AttachmentSubjectFinder.NotFound(FieldFault.worded(
                        "kind",
                        "attachment.kind-unknown",
                        texts -> texts.say("attachment.kind-unknown", kinds.openLabels(texts.language())))));
    }

    /** By the texts of their codes. */
    private Map<String, IssuedItem> items(List<AttachmentRequest> requests) {
        OrganisationId self = unitOfWork.user().organisation();
        Map<String, Code> codes = accessCheckedCodeResolver.read(
                self,
                requests.stream()
                        .flatMap(request -> request.codes().stream().limit(AttachmentRequest.CODES_MAX))
                        .toList());
        Map<Code, IssuedItem> located = accessCheckedCodeResolver.locate(self, codes.values());
        Map<String, IssuedItem> items = new HashMap<>();
        codes.forEach((text, code) -> Optional.ofNullable(located.get(code)).ifPresent(item -> items.put(text, item)));
        return items;
    }
}
